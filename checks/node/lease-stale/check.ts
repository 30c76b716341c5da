import { PodLog } from 'kubefault/documents';
import { EndpointSlice, Lease, Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  failedServersOn,
  isLeaving,
  isUnready,
  isVirtualNode,
  kubeletSilenced,
  type Repair,
  reviveKubelet,
  showKubeletJournal,
} from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'Every Ready Node renews its Lease',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Lease],
  grace: '1m',
  options: {
    maxAge: {
      description: 'Age of renewTime at which a Lease is stale. Kubelets renew every 10s, and a Lease lasts 40s',
      type: 'string',
      format: 'duration',
      default: '40s',
    },
  },
  enriches: [Pod, EndpointSlice, PodLog],
  messages: {
    stale: 'is Ready, but its Lease was last renewed at {renewed}',
    missing: 'is Ready, but has no Lease in kube-node-lease',
    neverRenewed: 'is Ready, but its Lease has no renewTime',
  },
  repair:
    'If the machine of Node {object.name} is off, start the machine. Otherwise, check its kubelet and its network.',
  causedBy: {
    ...kubeletSilenced,
    'node/kubelet-unhealthy': 'same-node',
    'control-plane/controller-manager-inactive': 'cluster-wide',
    'etcd/nospace-alarm': 'cluster-wide',
  },

  examine(node, { get, list, older, options, report, skip }) {
    if (isLeaving(node, older)) return skip('is being removed by an autoscaler or its cloud');
    const { name, creationTimestamp: since } = node.metadata;
    const heartbeat = condition(node, 'Ready')?.lastHeartbeatTime;
    if (isUnready(node)) return skip('is NotReady');
    const lease = get(Lease, { namespace: 'kube-node-lease', name });
    if (!lease && isVirtualNode(node)) return skip('is a virtual Node without a Lease');
    // A virtual cluster shows the Nodes of its host cluster. Their kubelets renew their Leases in the host cluster.
    const isOfHost =
      !lease && heartbeat && !older(heartbeat, '6m') && list(Lease, { namespace: 'kube-node-lease' }).length === 0;
    if (isOfHost) return skip('posts its status, but no Node has a Lease: its kubelet belongs to another cluster');
    const repair = (): Repair => ({ look: showKubeletJournal(node) });
    if (!lease) return report('missing', {}, { since, repair });
    const renewed = lease.spec?.renewTime;
    const ref = { kind: 'Lease', namespace: 'kube-node-lease', name };
    if (!renewed) return report('neverRenewed', {}, { since, related: [ref], repair });
    if (older(renewed, options.maxAge))
      report(
        'stale',
        { renewed },
        {
          since: renewed,
          related: reader => [ref, ...failedServersOn(node, reader)],
          repair: () => reviveKubelet(node),
        },
      );
  },
});
