import { Cluster, DaemonSet, Deployment, Lease, Node, Pod } from 'kubefault/resources';
import {
  componentOf,
  defineCheck,
  describe,
  earliest,
  excerpt,
  formatRef,
  lastManaged,
  later,
  plural,
  toRef,
  uninitializedNodes,
  withNodes,
} from 'kubefault/sdk';
import { externalComponents, managers, workloadsOf } from './facts.ts';

/** A Pod that is Ready for this long does not crash. The grace of the check is longer. */
const settled = '2m';

/** A finding names at most this many Nodes. */
const maxNodes = 20;

export default defineCheck({
  version: 2,
  title: 'A cloud-controller-manager is active if the cluster needs one',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/running-cloud-controller/',
  subject: Cluster,
  reads: [Node, Pod, Lease, DaemonSet, Deployment],
  grace: '5m',
  options: {
    maxAge: { description: 'An older Lease renewal is stale', type: 'string', format: 'duration', default: '60s' },
    names: {
      description: 'Parts of the names of the controller, its Pods and its Lease',
      type: 'array',
      items: { type: 'string', minLength: 1 },
      default: ['cloud-controller-manager'] as readonly string[],
    },
  },
  messages: {
    missing: 'has {sign}, but no active cloud-controller-manager: {found}',
    everyWorkerWaits: {
      text: 'has no active cloud-controller-manager, so no worker Node accepts Pods ({sign}): {found}',
      severity: 'critical',
    },
  },
  repair: 'Install the cloud-controller-manager of your provider. If it is installed, repair its Pods.',
  causedBy: { 'access/service-account-missing': 'related' },

  examine(_, { cannotTell, derive, list, older, options, report }) {
    const { nodes, includesEveryWorker } = derive(uninitializedNodes);
    const external = derive(externalComponents);
    const [first] = external.pods;
    if (nodes.length === 0 && !first)
      return external.isUnknown ? cannotTell('the command line of a component is not known') : undefined;
    const isLate = (time: string): boolean => older(time, options.maxAge);
    const found = managers(options.names, isLate, time => older(time, settled), { list });
    if (found.isActive) return;
    // The taint is at least as old as the last change of the spec. The Node that has waited longest gives the time.
    const tainted = nodes.flatMap(({ metadata }) => lastManaged(metadata, 'spec') ?? []);
    const began = nodes.length > 0 ? tainted : external.pods.flatMap(({ status }) => status?.startTime ?? []);
    const since = later(earliest(began), ...found.ended);
    const waiting = `${plural(nodes.length, 'Node')} with the taint node.cloudprovider.kubernetes.io/uninitialized`;
    const sign = first && nodes.length === 0 ? `a ${componentOf(first)} with --cloud-provider=external` : waiting;
    const message = includesEveryWorker ? 'everyWorkerWaits' : 'missing';
    const data = { sign, found: excerpt(found.found.join(', ')) || 'no Lease or Pod has its name' };
    report(message, data, {
      since,
      repair: () => ({ look: found.pods.map(describe)[0] }),
      *related(reader) {
        yield* withNodes(found.pods);
        yield* nodes.slice(0, maxNodes).map(toRef);
        yield* workloadsOf(options.names, reader);
      },
      instead() {
        if (found.pods.length > 0) return undefined;
        const idle = workloadsOf(options.names, { list }).map(workload => `${formatRef(workload)} has no Pod`);
        return idle.length > 0 ? [message, { sign, found: excerpt([...found.found, ...idle].join(', ')) }] : undefined;
      },
    });
  },

  evidence: (_, { derive }) => [
    ...derive(externalComponents).pods.map(pod => `${formatRef(toRef(pod))} sets --cloud-provider=external`),
    ...derive(uninitializedNodes)
      .nodes.slice(0, maxNodes)
      .map(({ metadata, spec }) => `Node ${metadata.name} is tainted, providerID ${spec?.providerID ?? '(none)'}`),
  ],
});
