import { ContainerMetrics } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  distributionOf,
  ifSeen,
  input,
  lastingContainers,
  type Repair,
  setResource,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No container is heavily throttled by its CPU limit',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-limits-are-run',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Node],
  documents: [ContainerMetrics],
  options: {
    maxThrottledRatio: {
      description: 'Highest share of CFS periods in which a container may be throttled',
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.25,
    },
    minPeriods: { description: 'Minimum CFS periods for a finding', type: 'integer', minimum: 1, default: 600 },
  },
  messages: {
    throttled: 'container {container} is throttled by its CPU limit of {limit} in {percent} % of its CFS periods',
  },
  repair: 'Raise the CPU limit of container {container}, or configure fewer threads.',
  fields: ['container.resources.limits.cpu'],

  examine(pod, { cannotTell, get, options, read, report, skip }) {
    const { nodeName } = pod.spec ?? {};
    const limited = lastingContainers(pod.spec).filter(({ resources }) => resources?.limits?.['cpu']);
    if (limited.length === 0) return skip('has no CPU limit');
    if (nodeName === undefined || condition(pod, 'ContainersReady') === undefined) return skip('is not running yet');
    const node = ifSeen(() => get(Node, { name: nodeName }));
    const { isVirtual, lacksKubelet } = node ? distributionOf(node) : {};
    const metrics = lacksKubelet ? [] : read(ContainerMetrics, { node: nodeName });
    if (metrics.length === 0 && isVirtual) return skip('runs on a virtual Node that reports no CPU throttling');
    if (metrics.length === 0) return cannotTell('its kubelet reports no CPU throttling metrics');
    const { name, namespace } = pod.metadata;
    for (const { name: container = '', resources } of limited) {
      const valueOf = (metric: string): number =>
        metrics.find(
          ({ name: id, labels }) =>
            id === metric &&
            labels['pod'] === name &&
            labels['namespace'] === namespace &&
            labels['container'] === container,
        )?.value ?? 0;
      const periods = valueOf('container_cpu_cfs_periods_total');
      const ratio = valueOf('container_cpu_cfs_throttled_periods_total') / periods;
      if (periods < options.minPeriods || ratio <= options.maxThrottledRatio) continue;
      const data = { container, limit: resources?.limits?.['cpu'] ?? '', percent: Math.round(ratio * 100) };
      const repair = (): Repair => setResource(pod, container, 'cpu', { limit: input('LIMIT') });
      report('throttled', data, { key: container, repair });
    }
  },
});
