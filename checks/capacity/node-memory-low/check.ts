import { KubeletStatsSummary } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, formatBytes, isUnready } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No Node has nearly used up its memory',
  severity: 'medium',
  profile: 'platform',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#eviction-signals',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletStatsSummary],
  // A short peak harms nobody.
  grace: '30s',
  options: {
    maxUsageRatio: {
      description: 'Highest used share of the memory',
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.9,
    },
  },
  messages: { low: 'has only {available} of {capacity} memory left' },
  repair: 'kubectl top pods -A --sort-by=memory  # set memory requests for the largest Pods, or add memory',

  examine(node, { cannotTell, options, read, report, skip }) {
    if (isUnready(node)) return skip('is not Ready');
    const { name } = node.metadata;
    const { availableBytes, workingSetBytes } = read(KubeletStatsSummary, { node: name }).node?.memory ?? {};
    if (availableBytes === undefined || workingSetBytes === undefined)
      return cannotTell('its kubelet reports no use of memory');
    const capacity = availableBytes + workingSetBytes;
    if (workingSetBytes <= capacity * options.maxUsageRatio) return;
    report('low', { available: formatBytes(availableBytes), capacity: formatBytes(capacity) });
  },
});
