import { EventsOf } from 'kubefault/documents';
import { Job, Pod, ResourceQuota } from 'kubefault/resources';
import {
  command,
  defineCheck,
  describe,
  describeRefused,
  excerpt,
  lastWritten,
  type Repair,
  refusedWorkloads,
  workloads,
} from 'kubefault/sdk';
import { fieldsIn, namesQuota, uncountedIn, usageOf } from './facts.ts';
import { makeRoom, meetDemands } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'No ResourceQuota is nearly used up or rejects the Pods of a workload',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/policy/resource-quotas/',
  subject: ResourceQuota,
  ignores: ['being-deleted'],
  reads: [...workloads, Job, Pod],
  documents: [EventsOf],
  options: {
    warnRatio: {
      description: 'Ratio of used to hard from which a limit is reported',
      type: 'number',
      exclusiveMinimum: 0,
      default: 0.9,
    },
    window: { description: 'Maximum age of a FailedCreate event', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    exhausted: 'has no room for {pods} (FailedCreate): {refusal}',
    demanding: {
      text: 'rejects {pods}, which lack required requests or limits: {refusal}',
      repair: 'Set the required requests and limits in the Pod template, or add a LimitRange with defaults.',
    },
    nearlyUsed: { text: 'is at or near its limit: {usage}', severity: 'low' },
    notCounted: {
      text: 'limits {resources}, which this cluster does not count: the limit has no effect',
      severity: 'low',
      repair: 'Correct or remove the limits under spec.hard that are not counted.',
    },
  },
  repair: 'Raise the limit under spec.hard, or delete what the namespace does not need.',

  examine(quota, { cannotTell, list, older, options, read, report }) {
    const { name, namespace } = quota.metadata;
    const isMeant = (message: string): boolean => namesQuota(message, name);
    const { refused, unclear } = refusedWorkloads(namespace, isMeant, { list, older, read }, options.window);
    for (const message of ['exhausted', 'demanding'] as const) {
      const mine = refused.filter(({ message: words }) => /exceeded quota/.test(words) === (message === 'exhausted'));
      const [first, ...others] = mine;
      if (!first) continue;
      const { pods, since, related } = describeRefused([first, ...others]);
      const repair = (): Repair => (message === 'exhausted' ? makeRoom(quota, mine) : meetDemands(quota, first));
      report(
        message,
        { pods, refusal: excerpt(first.message) },
        { since, related, repair, fields: fieldsIn(quota, first) },
      );
    }
    if (refused.length > 0) return;
    const usage = usageOf(quota);
    if (!usage) {
      const since = lastWritten(quota.metadata, 'spec');
      return cannotTell('its usage has not been calculated yet', since ? { since, grace: '1m' } : undefined);
    }
    if (usage.some(({ ratio }) => ratio === undefined)) cannotTell('has a limit that is not a quantity');
    const full = usage.filter(({ ratio = 0 }) => ratio >= options.warnRatio);
    const text = full.map(({ resource, used, hard }) => `${used} of ${hard} ${resource}`).join(', ');
    if (full.length > 0) report('nearlyUsed', { usage: text }, { repair: () => ({ look: describe(quota) }) });
    const uncounted = uncountedIn(quota);
    if (uncounted.length > 0)
      report(
        'notCounted',
        { resources: excerpt(uncounted.join(', ')) },
        { repair: () => ({ look: command`kubectl api-resources --namespaced -o name` }) },
      );
    if (unclear.length > 0) cannotTell('a workload may lack Pods, and no recent event shows the reason');
  },

  evidence: quota => (usageOf(quota) ?? []).map(({ resource, used, hard }) => `${resource}: ${used} of ${hard} used`),
});
