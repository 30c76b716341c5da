import { DaemonSet, Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  excerpt,
  formatReadiness,
  formatRef,
  isLeaving,
  isNetworkAgent,
  isReady,
  showPodsOn,
  toRef,
} from 'kubefault/sdk';

/** Matches the kubelet's message that the container runtime has no Pod network. Earlier releases use other words. */
const noNetwork =
  /NetworkReady=false|NetworkPluginNotReady|network plugin is not ready|cni plugin not initialized|cni config uninitialized/i;

export default defineCheck({
  version: 3,
  title: 'No Node is NotReady because its CNI plugin is not initialized',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/',
  subject: Node,
  ignores: ['being-deleted'],
  enriches: [DaemonSet, Pod],
  grace: '3m',
  since: { condition: 'Ready' },
  messages: {
    notInitialized: 'is NotReady, because its CNI plugin is not initialized: {message}',
    noNodeReady: {
      escalates: 'notInitialized',
      text: 'is NotReady, because its CNI plugin is not initialized, and no other Node is Ready: {message}',
      severity: 'critical',
    },
  },
  repair: 'Apply the manifest of your CNI plugin. If the plugin is installed, restart its Pod on the Node.',
  causedBy: { 'network/cni-agent-unavailable': 'same-node', 'node/kubelet-config-invalid': 'same-node' },

  examine(node, { cannotTell, list, older, report, skip }) {
    if (isLeaving(node, older)) return skip('is being removed by an autoscaler or its cloud');
    const ready = condition(node, 'Ready');
    if (!ready || ready.status === 'Unknown') return skip('its kubelet does not report a status');
    if (ready.status === 'True') return;
    if (ready.status !== 'False') return cannotTell('its Ready condition is neither True, False nor Unknown');
    if (!ready.message) return cannotTell('is NotReady without a message');
    if (!noNetwork.test(ready.message)) return;
    const hasHealthyPeer = (): boolean => list(Node).some(isReady);
    report(
      'notInitialized',
      { message: excerpt(ready.message, 200) },
      { hasHealthyPeer, repair: () => ({ look: showPodsOn(node.metadata.name) }) },
    );
  },

  *evidence(node, { list }) {
    const agents = list(DaemonSet).filter(set => isNetworkAgent(set));
    if (agents.length === 0) yield 'no DaemonSet of a CNI agent is installed';
    for (const agent of agents) {
      const { namespace = '' } = agent.metadata;
      const pods = list(Pod, { namespace, owner: toRef(agent), node: node.metadata.name });
      yield* pods.length > 0 ? pods.map(formatReadiness) : [`${formatRef(toRef(agent))} has no Pod on the Node`];
    }
  },
});
