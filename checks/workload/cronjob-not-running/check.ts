import { EventsOf } from 'kubefault/documents';
import { CronJob, Job } from 'kubefault/resources';
import {
  command,
  defineCheck,
  describe,
  excerpt,
  formatEvent,
  lastManaged,
  latest,
  longestPause,
  patch,
  type Ref,
  type Repair,
  shifted,
  toRef,
  wasDueTwice,
} from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'Every CronJob starts its Jobs on schedule',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/',
  subject: CronJob,
  ignores: ['being-deleted'],
  enriches: [Job, EventsOf],
  options: {
    late: {
      description: 'Allowed delay beyond two missed starts',
      type: 'string',
      format: 'duration',
      default: '10m',
    },
    longestRun: {
      description: 'How long a running Job may block the next Job',
      type: 'string',
      format: 'duration',
      default: '6h',
    },
    suspendedFor: {
      description: 'Time since the last start after which a suspended CronJob counts as forgotten',
      type: 'string',
      format: 'duration',
      default: '720h',
    },
  },
  messages: {
    missed: {
      text: 'has started no Job since {last}, although its schedule {schedule} has been due at least twice',
      repair: 'Correct the cause that the events name: the schedule, startingDeadlineSeconds or the Job template.',
    },
    blocked: {
      text: 'has started no Job since {last}, because Job {job} is still active and concurrencyPolicy is Forbid',
      repair: 'Delete Job {job}, and set activeDeadlineSeconds in the Job template.',
    },
    suspended: {
      text: 'has been suspended since its last start at {last}',
      severity: 'low',
      repair: 'Set spec.suspend to false, or delete the CronJob if nobody needs it any more.',
    },
  },
  causedBy: {
    'workload/replica-creation-blocked': 'owner',
    'control-plane/controller-manager-inactive': 'cluster-wide',
    'control-plane/admission-webhook-unreachable': 'cluster-wide',
    'workload/sidecar-blocks-job-completion': 'related',
  },

  examine(cronJob, { cannotTell, older, options, report, skip }) {
    const { metadata, spec, status } = cronJob;
    const last = status?.lastScheduleTime;
    if (spec?.suspend) {
      if (!last) return skip('is suspended, and has never started a Job');
      return older(last, options.suspendedFor)
        ? report('suspended', { last }, { since: last, repair: () => resume(cronJob) })
        : skip('is suspended');
    }
    const schedule = spec?.schedule;
    const pause = longestPause(schedule);
    if (!schedule || pause === undefined) return skip('has a schedule whose interval is unknown');
    const began = last ?? metadata.creationTimestamp;
    if (!began) return cannotTell('has no lastScheduleTime and no creationTimestamp');
    // If the schedule has changed or the CronJob was resumed, the next start counts from then.
    const from = latest([began, lastManaged(metadata, 'spec') ?? began]) ?? began;
    const isOverdue = wasDueTwice(spec, from, start => older(start, options.late));
    if (!(isOverdue ?? older(from, 2 * pause + options.late))) return;
    const data = { last: last ?? 'its creation', schedule: excerpt(schedule, 50) };
    const since = older(from, pause) ? shifted(from, pause) : from;
    const [active] = status?.active ?? [];
    if (spec.concurrencyPolicy !== 'Forbid' || !active)
      return report('missed', data, {
        since,
        fields: ['startingDeadlineSeconds'],
        repair: () => ({ look: describe(cronJob) }),
      });
    if (!older(from, options.longestRun)) return;
    const { name: job = '' } = active;
    const blocker = { kind: 'Job', namespace: metadata.namespace ?? '', name: job };
    report('blocked', { ...data, job }, { since, related: [blocker], repair: () => endJob(blocker) });
  },

  *evidence(cronJob, { get, read }) {
    for (const { name = '' } of cronJob.status?.active ?? []) {
      const job = get(Job, { namespace: cronJob.metadata.namespace, name });
      if (job) yield `Job ${name} is active since ${job.status?.startTime ?? 'an unknown time'}`;
    }
    const warnings = read(EventsOf, toRef(cronJob)).filter(({ type }) => type === 'Warning');
    for (const event of warnings.slice(-3)) yield formatEvent(event);
  },
});

const resume = (cronJob: CronJob): Repair => ({
  fix: patch(cronJob, { spec: { suspend: false } }),
  warning: 'Can start a Job at once. Run the command only if the Jobs are still wanted.',
});

const endJob = (job: Ref): Repair => ({
  fix: command`kubectl delete ${job}`,
  warning: 'Ends the work of the Job, and deletes its Pods with their logs.',
  advice: 'If activeDeadlineSeconds is set in the Job template, a Job that hangs ends by itself.',
});
