import { NodeSettings, PodLog } from 'kubefault/documents';
import { EndpointSlice, Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  failedServersOn,
  hasReadyWorker,
  ifSeen,
  isLeaving,
  kubeletSilenced,
  machineOf,
  type Reader,
  reviveKubelet,
  showKubeletJournal,
  systemdUnits,
  whyNoScriptRunsOn,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Node sends heartbeats to the control plane',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats',
  subject: Node,
  ignores: ['being-deleted'],
  since: { condition: 'Ready' },
  enriches: [Pod, EndpointSlice, PodLog, NodeSettings],
  messages: {
    silent: 'is NotReady (Ready=Unknown): kubelet stopped posting node status after {heartbeat}',
    neverReported: 'has no Ready condition: its kubelet has never posted its status',
    lastWorkerSilent: {
      escalates: 'silent',
      text: 'is NotReady (Ready=Unknown): kubelet stopped posting node status after {heartbeat}. No worker is Ready',
      severity: 'critical',
    },
  },
  repair:
    'If the machine of Node {object.name} is off, start the machine. Otherwise, check its kubelet and its network.',
  causedBy: {
    ...kubeletSilenced,
    'node/kubelet-unhealthy': 'same-node',
    'node/zone-outage': 'same-node',
    'node/system-oom': 'same-node',
  },

  examine(node, { derive, older, report, skip }) {
    if (isLeaving(node, older)) return skip('is being removed by an autoscaler or its cloud');
    const ready = condition(node, 'Ready');
    if (!ready)
      return report(
        'neverReported',
        {},
        { since: node.metadata.creationTimestamp, repair: () => ({ look: showKubeletJournal(node) }) },
      );
    // The kubelet reports only True or False. Any other status means that the kubelet has stopped reporting.
    if (ready.status === 'True' || ready.status === 'False') return;
    const heartbeat = ready.lastHeartbeatTime ?? 'an unknown time';
    report(
      'silent',
      { heartbeat },
      {
        hasHealthyPeer: () => hasReadyWorker(node, { derive }),
        related: reader => failedServersOn(node, reader),
        repair: reader =>
          reviveKubelet(
            node,
            ifSeen(() => stateOfKubelet(node, reader)),
          ),
      },
    );
  },
});

/** The `ActiveState` of the systemd unit kubelet. Undefined: the machine is not read, or has no such unit. */
function stateOfKubelet(node: Node, { read }: Pick<Reader<never, typeof NodeSettings>, 'read'>): string | undefined {
  const key = whyNoScriptRunsOn(node) ? undefined : machineOf(node);
  const settings = key && read(NodeSettings, key);
  return settings && systemdUnits(settings).get('kubelet')?.get('ActiveState');
}
