import { KubeletStatsSummary } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { amountsOf, defineCheck, describe, distributionOf, isUnready } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No Node has saturated CPUs',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletStatsSummary],
  // A short peak harms nobody.
  grace: '40s',
  options: {
    maxUsageRatio: {
      description: 'Highest accepted ratio of CPU usage to capacity',
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.95,
    },
  },
  messages: { busy: 'uses {percent} % of its {cpus} CPUs' },
  repair: 'Limit or move the busiest Pods, or add a Node.',

  examine(node, { cannotTell, options, read, report, skip }) {
    if (isUnready(node)) return skip('is NotReady');
    if (distributionOf(node).lacksKubelet) return skip('is a virtual Node');
    const { usageNanoCores } = read(KubeletStatsSummary, { node: node.metadata.name }).node?.cpu ?? {};
    const capacity = Number(amountsOf(node.status?.capacity).get('cpu') ?? 0n);
    if (usageNanoCores === undefined || capacity === 0) return cannotTell('its CPU usage is not reported');
    if (usageNanoCores <= capacity * options.maxUsageRatio) return;
    report(
      'busy',
      { percent: Math.round((usageNanoCores / capacity) * 100), cpus: capacity / 1e9 },
      { repair: () => ({ look: describe(node) }) },
    );
  },
});
