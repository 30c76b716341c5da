import { PodLog } from 'kubefault/documents';
import { Job, Pod } from 'kubefault/resources';
import {
  condition,
  containerStatuses,
  defineCheck,
  excerpt,
  lastLogLines,
  ofLastSuccess,
  ownerOf,
  toRef,
} from 'kubefault/sdk';
import { lastFailedPod, repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'No Job has failed recently',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-backoff-failure-policy',
  subject: Job,
  ignores: ['being-deleted'],
  reads: [Pod],
  enriches: [PodLog, ...ofLastSuccess],
  options: {
    window: {
      description: 'Jobs that failed longer ago do not count',
      type: 'string',
      format: 'duration',
      default: '24h',
    },
  },
  messages: {
    failed: {
      text: 'has failed: {reason}: {message}',
      repair: 'Correct the cause of the failure. If the work is still wanted, create the Job again.',
    },
  },
  causedBy: {
    'workload/pod-evicted': 'predecessor',
    'access/service-account-forbidden': 'owner',
    'config/dependency-name-unresolvable': 'owner',
    'config/dependency-port-mismatch': 'owner',
    'config/envfrom-invalid-keys-skipped': 'owner',
    'config/mounted-file-missing': 'owner',
    'config/unresolved-variable-reference': 'owner',
    'dns/host-network-dns-policy': 'owner',
    'dns/search-path-broken': 'owner',
    'network/network-policy-blocks-client': 'owner',
    'workload/oom-killed': 'owner',
    'workload/container-start-error': 'owner',
    'workload/image-pull-failure': 'owner',
    'config/credentials-rejected': 'owner',
  },

  examine(job, { list, older, options, report, skip }) {
    // The condition FailureTarget comes before Failed, while the last Pods terminate.
    const failed = [condition(job, 'Failed'), condition(job, 'FailureTarget')].find(found => found?.status === 'True');
    if (!failed) return;
    const since = failed.lastTransitionTime;
    if (since && older(since, options.window)) return;
    if (list(Job, { namespace: job.metadata.namespace }).some(other => hasReplaced(job, other))) return;
    const isKubefault = job.spec?.template?.metadata?.labels?.['app.kubernetes.io/name'] === 'kubefault';
    if (isKubefault && list(Pod, { namespace: job.metadata.namespace, owner: toRef(job) }).some(hasReported))
      return skip('is a run of kubefault that has written its report');
    const message = excerpt(failed.message || 'its controller reports no message');
    report(
      'failed',
      { reason: failed.reason ?? 'unknown reason', message },
      { since, repair: reader => repairOf(job, reader) },
    );
  },

  *evidence(job, { list, read }) {
    const { failed = 0, succeeded = 0 } = job.status ?? {};
    yield `${failed} failed and ${succeeded} succeeded Pods, backoffLimit ${job.spec?.backoffLimit ?? 6}`;
    const newest = lastFailedPod(job, { list });
    if (newest) yield* lastLogLines(newest, { read });
  },
});

/** Has kubefault ended with a verdict on the cluster? Its other exit codes mean that the run itself has failed. */
const hasReported = (pod: Pod): boolean =>
  containerStatuses(pod).some(
    ({ name, state }) => name === 'kubefault' && [1, 3].includes(state?.terminated?.exitCode ?? 0),
  );

/** Has a later Job of the same CronJob succeeded? */
function hasReplaced(job: Job, other: Job): boolean {
  const cronJob = ownerOf(job);
  // Other owners, such as the objects of operators, make Jobs for different tasks. A ScaledJob of KEDA has one template.
  const { kind = '', name } = ownerOf(other) ?? {};
  const isOfSameCronJob = ['CronJob', 'ScaledJob'].includes(kind) && kind === cronJob?.kind && name === cronJob.name;
  const isLater = Date.parse(other.metadata.creationTimestamp ?? '') > Date.parse(job.metadata.creationTimestamp ?? '');
  return isOfSameCronJob && isLater && condition(other, 'Complete')?.status === 'True';
}
