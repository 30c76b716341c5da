import { KubeletHealthz } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, excerpt, isVirtualNode } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every kubelet lets the API server in',
  severity: 'medium',
  profile: 'platform',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletHealthz],
  // A kubelet that restarts may not know its CA for a moment.
  grace: '15s',
  messages: {
    refuses: 'has a kubelet that refuses the API server, so logs and exec fail: {text}',
    untrusted: {
      text: 'has a kubelet with a certificate that the API server does not trust, so logs and exec fail: {text}',
      repair: 'kubectl get csr  # approve the request for the serving certificate of the kubelet, if there is one',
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
    if (isVirtualNode(node)) return skip('stands for a service, and has no kubelet');
    const { problem, text } = read(KubeletHealthz, { node: node.metadata.name });
    if (problem === 'refuses' || problem === 'untrusted') report(problem, { text: excerpt(text) });
  },
});
