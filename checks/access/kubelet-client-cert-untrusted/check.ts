import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, onNode, settingsOfMachine } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every kubelet has a client certificate for its own Node',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/node/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    otherName: 'has a kubelet client certificate for {name}, but the API server expects {wanted}',
    otherGroup: 'has a kubelet client certificate for group {organization}, but the API server expects system:nodes',
    otherAuthority: 'has a kubelet client certificate that the cluster CA did not sign: the issuer is {issuer}',
  },
  repair:
    'Point kubelet-client-current.pem to an earlier certificate of this Node, or join the Node again. Then restart the kubelet.',

  examine(node, { cannotTell, derive, read, report, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { certificate } = settings;
    if (!certificate) return skip('has no kubelet client certificate in the path of kubeadm');
    const wanted = `system:node:${node.metadata.name}`;
    const { isTrusted, issuer, name, organization } = certificate;
    const at = { repair: () => ({ look: onNode(node.metadata.name, command`ls -l /var/lib/kubelet/pki`) }) };
    if (name !== wanted) report('otherName', { name: name || '(nobody)', wanted }, at);
    if (organization !== 'system:nodes') report('otherGroup', { organization: organization || '(none)' }, at);
    if (isTrusted === false) report('otherAuthority', { issuer }, at);
    else if (isTrusted === undefined) skip('has no cluster CA certificate in the path of kubeadm');
  },
});
