import { PodLog } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  containerStatuses,
  defineCheck,
  describe,
  describeEnd,
  excerpt,
  failedAt,
  lastLogLines,
  ownerOf,
  programLacks,
  showLog,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No Pod without a controller has Failed recently',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-phase',
  subject: Pod,
  ignores: ['being-deleted'],
  enriches: [PodLog],
  options: {
    window: {
      description: 'Pods that failed longer ago do not count',
      type: 'string',
      format: 'duration',
      default: '24h',
    },
  },
  messages: {
    crashed: {
      text: 'has failed, because container {container} terminated with exit code {exitCode}',
      repair: 'Correct the error in the log of container {container}. Then create the Pod again.',
    },
    ended: {
      text: 'has failed: {reason}: {message}',
      repair: 'Recreate the Pod through a Deployment or a Job. These controllers replace a Failed Pod.',
    },
  },
  causedBy: {
    ...programLacks,
    'workload/oom-killed': 'same-pod',
    'workload/container-start-error': 'same-pod',
    'node/unexpected-reboot': 'same-node',
  },

  examine(pod, { cannotTell, older, options, report, skip }) {
    const { phase, reason, message, startTime } = pod.status ?? {};
    if (phase !== 'Failed') return;
    if (ownerOf(pod)) return skip('has a controller, which decides if the failure matters');
    if (reason === 'Evicted') return skip('was Evicted, which has its own check');
    const terminations = containerStatuses(pod).flatMap(({ name: container = '', state }) =>
      state?.terminated ? [{ container, ...state.terminated }] : [],
    );
    const since = failedAt(pod) ?? startTime;
    if (since && older(since, options.window))
      return failedAt(pod) ? undefined : cannotTell('does not report when it failed');
    // Native sidecars come first. The kubelet kills them after the other containers have ended.
    const crash = terminations.findLast(({ exitCode }) => exitCode !== 0);
    if (!reason && crash) {
      const { container, exitCode = 'unknown' } = crash;
      return report('crashed', { container, exitCode }, { since, repair: () => ({ look: showLog(pod, container) }) });
    }
    const text = excerpt(message || 'the kubelet reports no message');
    report(
      'ended',
      { reason: reason ?? 'unknown reason', message: text },
      { since, repair: () => ({ look: describe(pod) }) },
    );
  },

  *evidence(pod, { read }) {
    yield* containerStatuses(pod).flatMap(describeEnd);
    yield* lastLogLines(pod, { read });
  },
});
