import { Pod } from 'kubefault/resources';
import { defineCheck, describe, excerpt, failedAt, ownerOf } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No Pod was recently Evicted by its kubelet',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/',
  subject: Pod,
  ignores: ['being-deleted'],
  options: {
    window: { description: 'Older evictions do not count', type: 'string', format: 'duration', default: '6h' },
    maxEvictions: {
      description: 'Number of Pods of one controller that may be Evicted',
      type: 'integer',
      minimum: 0,
      default: 0,
    },
  },
  messages: {
    evicted: 'was Evicted from Node {node}: {message}',
    evictedOften: { text: 'was Evicted from Node {node}, like {others} other Pods: {message}', severity: 'high' },
    lost: {
      text: 'was Evicted from Node {node}, and no controller replaces it: {message}',
      severity: 'high',
      repair: 'Recreate the Pod with a higher request or limit of the resource that the message names.',
    },
  },
  repair: 'Raise the request or the limit of the resource that the message names, or let the Pod use less.',
  fields: ['resources', 'emptyDir'],
  causedBy: {
    'node/memory-pressure': 'same-node',
    'node/disk-pressure': 'same-node',
    'node/pid-pressure': 'same-node',
  },

  examine(pod, { cannotTell, list, older, options, report }) {
    const isCounted = (other: Pod): boolean => {
      if (other.status?.phase !== 'Failed' || other.status.reason !== 'Evicted') return false;
      const time = failedAt(other) ?? other.status.startTime;
      return time === undefined || !older(time, options.window);
    };
    if (pod.status?.phase !== 'Failed' || pod.status.reason !== 'Evicted') return;
    const since = failedAt(pod);
    if (!isCounted(pod)) return since ? undefined : cannotTell('does not report when it was Evicted');
    const data = { node: pod.spec?.nodeName ?? 'unknown', message: excerpt(pod.status?.message ?? 'no message') };
    const at = { since, repair: () => ({ look: describe(pod) }) };
    const owner = ownerOf(pod);
    if (!owner) return report('lost', data, at);
    const evicted = list(Pod, { namespace: pod.metadata.namespace, owner }).filter(isCounted).length;
    if (evicted <= options.maxEvictions) return;
    if (evicted >= 3) report('evictedOften', { ...data, others: evicted - 1 }, at);
    else report('evicted', data, at);
  },
});
