import { Event, Pod } from 'kubefault/resources';
import {
  condition,
  containerStatuses,
  containersWithoutState,
  defineCheck,
  describeEnd,
  fieldsOfSettings,
  type ProbeEvent,
  plural,
  probedContainers,
  probeEvents,
  programLacks,
  type Repair,
  showLastRun,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No container restarts repeatedly after it has Completed with exit code 0',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Event],
  options: {
    minRestarts: { description: 'Minimum number of restarts for a finding', type: 'integer', minimum: 1, default: 3 },
  },
  messages: { completes: 'container {container} exits with code 0 (Completed), and was restarted {times}' },
  repair: 'If the log shows an error, correct the error. If the program is meant to end, run the container as a Job.',
  fields: [...fieldsOfSettings, 'container.image', 'container.volumeMounts', 'volumes'],
  causedBy: {
    ...programLacks,
  },

  examine(pod, { cannotTell, derive, older, options: { minRestarts }, report, skip }) {
    if ((pod.spec?.restartPolicy ?? 'Always') !== 'Always') return skip('has a restartPolicy other than Always');
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
    // Init containers are meant to exit.
    const initContainers = new Set(pod.spec?.initContainers?.map(({ name }) => name));
    for (const status of containerStatuses(pod).filter(({ name = '' }) => !initContainers.has(name))) {
      const { name: container = '', restartCount = minRestarts, state, lastState } = status;
      if (restartCount < minRestarts) continue;
      const end = state?.terminated ?? lastState?.terminated;
      if (end?.exitCode === undefined) cannotTell('the exit code of a container is not reported');
      if (end?.exitCode !== 0) continue;
      // Between two restarts, the container runs for a moment.
      const startedAt = state?.running?.startedAt;
      if (startedAt !== undefined && older(startedAt, '1m')) continue;
      if (state?.waiting?.reason !== 'CrashLoopBackOff' && wasStopped(pod, end)) continue;
      const hasProbe = probedContainers(pod).some(probed => probed.container.name === container);
      if (
        hasProbe &&
        derive(probeEvents)
          .of(pod)
          .some(event => hasStopped(event, container, end))
      )
        continue;
      const data = { container, times: plural(restartCount, 'time') };
      const repair = (): Repair => ({ look: showLastRun(pod, container) });
      report('completes', data, { key: container, since: end.finishedAt, recurs: true, repair });
    }
  },

  evidence: pod => containerStatuses(pod).flatMap(describeEnd),
});

/** The last run of a container. */
interface Run {
  readonly startedAt?: string | undefined;
  readonly finishedAt?: string | undefined;
}

/**
 * Was the run ended from outside, as by a reboot? Such a run has lasted ten minutes, after which the kubelet resets its
 * back-off. Or the Pod has got a new sandbox since.
 */
function wasStopped(pod: Pod, { startedAt = '', finishedAt = '' }: Run): boolean {
  const sandbox = condition(pod, 'PodReadyToStartContainers')?.lastTransitionTime ?? '';
  return Date.parse(finishedAt) - Date.parse(startedAt) >= 600_000 || Date.parse(sandbox) > Date.parse(finishedAt);
}

/**
 * Is the event about a failed probe of this run? A server that handles SIGTERM well also exits with code 0 when the
 * kubelet stops it.
 */
function hasStopped({ container: name, last }: ProbeEvent, container: string, { startedAt, finishedAt }: Run): boolean {
  if (name !== container && name !== '') return false;
  const time = Date.parse(last ?? finishedAt ?? '');
  // The kubelet writes the event at about the time of the termination.
  return time >= Date.parse(startedAt ?? '') && time <= Date.parse(finishedAt ?? '') + 120_000;
}
