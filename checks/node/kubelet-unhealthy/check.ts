import { KubeletHealthz, type KubeletProblem, PodLog } from 'kubefault/documents';
import { EndpointSlice, Node, Pod } from 'kubefault/resources';
import {
  defineCheck,
  excerpt,
  failedServersOn,
  isVirtualNode,
  kubeletSilenced,
  showKubeletJournal,
} from 'kubefault/sdk';

/** The message for each problem that this check reports. */
const messages: Partial<Record<KubeletProblem, 'unhealthy' | 'noAnswer' | 'cannotAsk'>> = {
  unhealthy: 'unhealthy',
  'no-answer': 'noAnswer',
  'cannot-ask': 'cannotAsk',
};

export default defineCheck({
  version: 1,
  title: 'Every kubelet is healthy and responds to the API server',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletHealthz],
  // A kubelet that restarts does not respond for a moment.
  grace: '15s',
  enriches: [Pod, EndpointSlice, PodLog],
  messages: {
    unhealthy: 'has a kubelet whose /healthz fails: {text}',
    noAnswer: 'has a kubelet that does not respond to the API server: {text}',
    cannotAsk: {
      text: 'has a kubelet that cannot authorize requests through the API server: {text}',
      repair: 'Correct the server, the CA or the client certificate in /etc/kubernetes/kubelet.conf on the Node.',
    },
  },
  repair:
    'Correct the error in the log of the kubelet. If the log has none, open port 10250 of the Node to the control plane.',
  causedBy: {
    ...kubeletSilenced,
    'access/csr-pending': 'same-node',
    'access/api-server-to-kubelet-denied': 'same-node',
    'node/cgroup-driver-mismatch': 'same-node',
  },

  examine(node, { read, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node without a kubelet');
    const { problem, text } = read(KubeletHealthz, { node: node.metadata.name });
    const message = problem && messages[problem];
    if (message)
      report(
        message,
        { text: excerpt(text) },
        { related: reader => failedServersOn(node, reader), repair: () => ({ look: showKubeletJournal(node) }) },
      );
  },
});
