import { KubeletStatsSummary } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, describe, distributionOf, formatBytes, isUnready } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No Node is low on memory',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#eviction-signals',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletStatsSummary],
  // A short peak harms nobody.
  grace: '30s',
  options: {
    maxUsageRatio: {
      description: 'Highest accepted ratio of working set to memory capacity',
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.9,
    },
  },
  messages: { low: 'has only {available} of {capacity} memory available' },
  repair: 'Set memory requests and limits for the largest Pods, or add memory.',

  examine(node, { cannotTell, options, read, report, skip }) {
    if (isUnready(node)) return skip('is NotReady');
    if (distributionOf(node).lacksKubelet) return skip('is a virtual Node');
    const { name } = node.metadata;
    const { availableBytes, workingSetBytes } = read(KubeletStatsSummary, { node: name }).node?.memory ?? {};
    if (availableBytes === undefined || workingSetBytes === undefined)
      return cannotTell('its kubelet reports no memory usage');
    const capacity = availableBytes + workingSetBytes;
    if (workingSetBytes <= capacity * options.maxUsageRatio) return;
    report(
      'low',
      { available: formatBytes(availableBytes), capacity: formatBytes(capacity) },
      { repair: () => ({ look: describe(node) }) },
    );
  },
});
