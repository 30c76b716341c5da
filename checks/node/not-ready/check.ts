import { Node } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  excerpt,
  hasReadyWorker,
  isBeingDeleted,
  isLeaving,
  type Reader,
  showKubeletJournal,
} from 'kubefault/sdk';
import { problemsOfNode } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No kubelet reports its Node as NotReady',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/node/node-status/#condition',
  subject: Node,
  ignores: ['being-deleted'],
  grace: '1m',
  since: { condition: 'Ready' },
  options: {
    maxNotReady: { description: 'How many Nodes may be NotReady', type: 'integer', minimum: 0, default: 0 },
  },
  messages: {
    notReady: 'is NotReady: {problems}',
    youngNotReady: {
      text: 'is NotReady, but younger than 5m: {problems}',
      severity: 'medium',
      repair: 'Wait until the Node is 5 minutes old: a new Node needs time to start.',
    },
    noWorkerReady: {
      escalates: 'notReady',
      text: 'is NotReady, and no other worker Node is Ready: {problems}',
      severity: 'critical',
    },
  },
  repair: 'Repair what the kubelet reports. Its log on Node {object.name} has the details.',
  causedBy: {
    'network/cni-not-initialized': 'same-node',
    'node/container-runtime-down': 'same-node',
    'node/kubelet-unhealthy': 'same-node',
  },

  examine(node, { cannotTell, derive, older, options, report, skip }) {
    if (isLeaving(node, older)) return skip('is being removed by an autoscaler or its cloud');
    const ready = condition(node, 'Ready');
    if (!ready || ready.status === 'Unknown') return skip('does not post its status');
    if (ready.status === 'True') return;
    if (ready.status !== 'False') return cannotTell('its Ready condition is neither True, False nor Unknown');
    if (derive(notReadyNodes) <= options.maxNotReady) return;
    const problems = problemsOfNode(ready);
    const created = node.metadata.creationTimestamp;
    const hasHealthyPeer = (): boolean => hasReadyWorker(node, { derive });
    if (hasHealthyPeer() && created && !older(created, '5m')) return report('youngNotReady', { problems });
    report('notReady', { problems }, { hasHealthyPeer, repair: () => ({ look: showKubeletJournal(node) }) });
  },

  evidence(node) {
    const { kubeletVersion = '(unknown)', containerRuntimeVersion = '(unknown)' } = node.status?.nodeInfo ?? {};
    const { reason = '(no reason)', message = '' } = condition(node, 'Ready') ?? {};
    return [`${reason}: ${excerpt(message, 400)}`, `kubelet ${kubeletVersion}, runtime ${containerRuntimeVersion}`];
  },
});

/** A fact for `derive`. */
const notReadyNodes = ({ list }: Reader<typeof Node>): number =>
  list(Node).filter(node => !isBeingDeleted(node) && condition(node, 'Ready')?.status === 'False').length;
