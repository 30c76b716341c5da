import { Lease, Node, Pod } from 'kubefault/resources';
import {
  defineCheck,
  describe,
  formatReadiness,
  isLive,
  lastManaged,
  plural,
  uninitializedNodes,
  untolerated,
} from 'kubefault/sdk';

const name = 'cloud-controller-manager';

export default defineCheck({
  version: 1,
  title: 'No Node is left uninitialized by its cloud provider',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/reference/labels-annotations-taints/#node-cloudprovider-kubernetes-io-uninitialized',
  subject: Node,
  ignores: ['being-deleted'],
  enriches: [Pod, Lease],
  grace: '5m',
  messages: {
    uninitialized: 'is unschedulable until a cloud controller manager removes its uninitialized taint',
    everyWorker: {
      escalates: 'uninitialized',
      text: 'is uninitialized, like every worker Node: Pods stay Pending and wait for a cloud controller manager',
      severity: 'critical',
    },
  },
  repair: 'Install or repair the cloud controller manager. It initializes the Node and removes the taint.',
  causedBy: {
    'node/internal-ip-conflict': 'same-node',
    'control-plane/cloud-controller-manager-missing': 'cluster-wide',
  },

  examine(node, { derive, report }) {
    const { nodes, includesEveryWorker } = derive(uninitializedNodes);
    if (!nodes.some(({ metadata }) => metadata.name === node.metadata.name)) return;
    // The kubelet and kubectl set the taint without a time. The Node can be much older than the taint.
    const since = lastManaged(node.metadata, 'spec');
    report(
      'uninitialized',
      {},
      { since, hasHealthyPeer: () => !includesEveryWorker, repair: () => ({ look: describe(node) }) },
    );
  },

  *evidence(node, { list }) {
    const { providerID } = node.spec ?? {};
    yield `providerID ${providerID ?? '(none)'}, ${plural(node.status?.addresses?.length ?? 0, 'address')}`;
    const leases = list(Lease).filter(({ metadata }) => metadata.name.includes(name));
    yield* leases.map(
      ({ metadata, spec }) => `Lease ${metadata.namespace}/${metadata.name} was renewed at ${spec?.renewTime}`,
    );
    const pods = list(Pod);
    yield* pods.filter(({ metadata }) => metadata.name.includes(name)).map(formatReadiness);
    const waiting = pods.filter(pod => isLive(pod) && !pod.spec?.nodeName && untolerated(pod, node).length > 0);
    yield `${plural(waiting.length, 'unscheduled Pod')} without a toleration for its taints`;
  },
});
