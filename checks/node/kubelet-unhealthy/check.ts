import { KubeletHealthz, type KubeletProblem } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, excerpt, isVirtualNode } from 'kubefault/sdk';

/** The messages for the problems that are those of the kubelet. */
const messages: Partial<Record<KubeletProblem, 'unhealthy' | 'noAnswer' | 'cannotAsk'>> = {
  unhealthy: 'unhealthy',
  'no-answer': 'noAnswer',
  'cannot-ask': 'cannotAsk',
};

export default defineCheck({
  version: 1,
  title: 'Every kubelet answers the API server and is healthy',
  severity: 'high',
  profile: 'platform',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletHealthz],
  // A kubelet that restarts does not answer for a moment.
  grace: '15s',
  messages: {
    unhealthy: 'has a kubelet whose health check fails: {text}',
    noAnswer: 'has a kubelet that does not answer the API server: {text}',
    cannotAsk: {
      text: 'has a kubelet that cannot ask the API server who may use it: {text}',
      repair: 'Correct the server, the CA or the client certificate in /etc/kubernetes/kubelet.conf on the Node.',
    },
  },
  repair: 'journalctl -u kubelet -n 100 --no-pager  # on the Node: says why. Or open port 10250 to the control plane',
  causedBy: {
    'node/kubelet-config-invalid': 'same-node',
    'node/swap-enabled': 'same-node',
    'node/cgroup-driver-mismatch': 'same-node',
    'node/container-runtime-down': 'same-node',
    'node/kubelet-kubeconfig-wrong-server': 'same-node',
    'access/kubelet-client-cert-untrusted': 'same-node',
  },

  examine(node, { read, report, skip }) {
    if (isVirtualNode(node)) return skip('stands for a service, and has no kubelet');
    const { problem, text } = read(KubeletHealthz, { node: node.metadata.name });
    const message = problem && messages[problem];
    if (message) report(message, { text: excerpt(text) });
  },
});
