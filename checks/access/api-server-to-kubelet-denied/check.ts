import { KubeletHealthz } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, excerpt, isVirtualNode, type Repair, showKubeletJournal } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every kubelet accepts requests from the API server',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletHealthz],
  // A kubelet that restarts may lack its CA certificate for a moment.
  grace: '15s',
  messages: {
    refuses: 'has a kubelet that rejects the API server, so kubectl logs and exec fail: {text}',
    untrusted: {
      text: 'has no kubelet serving certificate that the API server trusts, so kubectl logs and exec fail: {text}',
      repair: 'If a kubelet-serving CSR of the Node is Pending, approve the CSR.',
    },
  },
  repair:
    'Bind the client certificate of the API server to ClusterRole system:kubelet-api-admin, or correct clientCAFile of the kubelet.',
  causedBy: {
    'access/csr-pending': 'same-node',
    'access/cluster-certs-expiring': 'cluster-wide',
    'access/system-rbac-missing': 'cluster-wide',
  },

  examine(node, { read, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    const { problem, text } = read(KubeletHealthz, { node: node.metadata.name });
    const repair = (): Repair => {
      if (problem === 'untrusted')
        return { look: command`kubectl get csr --field-selector spec.signerName=kubernetes.io/kubelet-serving` };
      const [, user] = /^Forbidden \(user=([^,]+),/.exec(text) ?? [];
      // The kubelet writes this text, so only the names that installers give to the API server get a command.
      if (user === undefined || !/^(?:kube-apiserver(?:-kubelet-client)?|system:kube-apiserver|kubernetes)$/.test(user))
        return { look: showKubeletJournal(node) };
      return {
        fix: command`kubectl create clusterrolebinding kubelet-api-admin:${user} --clusterrole=system:kubelet-api-admin --user=${user}`,
        warning: `Gives user ${user} full access to all kubelets. The API server must be this user.`,
      };
    };
    if (problem === 'refuses' || problem === 'untrusted') report(problem, { text: excerpt(text) }, { repair });
  },
});
