import { EventsOf } from 'kubefault/documents';
import { Job, LimitRange, Pod } from 'kubefault/resources';
import { defineCheck, describeRefused, excerpt, refusedWorkloads, workloads } from 'kubefault/sdk';
import { forbids, isAboutLimitRange } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'No LimitRange rejects the Pods of a workload',
  // The refusal also blocks the workload: workload/replica-creation-blocked.
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/policy/limit-range/',
  subject: LimitRange,
  ignores: ['being-deleted'],
  reads: [...workloads, Job, Pod],
  documents: [EventsOf],
  options: {
    window: { description: 'Maximum age of a FailedCreate event', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    refused: {
      text: 'rejects {pods} (FailedCreate): {refusal}',
      repair: 'Bring the requests and limits of the Pods within the LimitRange, or widen the LimitRange.',
    },
  },
  fields: ['spec.limits', 'container.resources'],

  examine(limitRange, { cannotTell, list, older, options, read, report }) {
    const { namespace } = limitRange.metadata;
    const { refused, unclear } = refusedWorkloads(namespace, isAboutLimitRange, { list, older, read }, options.window);
    const [first, ...others] = refused.filter(({ message }) => forbids(limitRange, message));
    if (first) {
      const { pods, since, related } = describeRefused([first, ...others]);
      return report(
        'refused',
        { pods, refusal: excerpt(first.message) },
        { since, related, repair: () => repairOf(limitRange, [first, ...others]) },
      );
    }
    if (unclear.length > 0) cannotTell('a workload may lack Pods, and no recent event shows the reason');
  },
});
