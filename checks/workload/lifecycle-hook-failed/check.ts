import { Event, Pod } from 'kubefault/resources';
import {
  containerStatuses,
  containersWithoutState,
  defineCheck,
  describe,
  eventTimes,
  fieldsOfProgram,
  podEvents,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No postStart or preStop hook has failed recently',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/',
  subject: Pod,
  ignores: ['finished'],
  reads: [Event],
  options: {
    window: { description: 'Older failures do not count', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    postStart: {
      text: 'container {container} is killed after each start, because its postStart hook fails (FailedPostStartHook)',
      severity: 'high',
      repair: 'Correct the postStart hook of container {container}, or remove the hook.',
    },
    preStop: {
      text: 'container {container} was terminated although its preStop hook failed (FailedPreStopHook)',
      repair: 'Let the preStop hook of container {container} succeed within terminationGracePeriodSeconds.',
    },
  },
  causedBy: { 'maintenance/grace-period-too-short': 'owner' },

  examine(pod, { cannotTell, derive, older, options, report, skip }) {
    const { initContainers = [], containers = [] } = pod.spec ?? {};
    if (containers.length === 0) return cannotTell('has no containers in its spec');
    const hooked = [...initContainers, ...containers].filter(
      ({ lifecycle }) => lifecycle?.postStart || lifecycle?.preStop,
    );
    if (hooked.length === 0) return skip('has no lifecycle hook');
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
    for (const { name: container = '' } of hooked) {
      const { state } = containerStatuses(pod).find(({ name }) => name === container) ?? {};
      const failureOf = (reason: string) =>
        derive(podEvents)
          .of(pod)
          .filter(event => event.reason === reason && (containerOf(event) ?? container) === container)
          .map(eventTimes)
          .find(({ last }) => last === undefined || !older(last, options.window));
      // The kubelet reports a container as running only after its hook has succeeded.
      const hasRecovered = state?.running !== undefined;
      const waits = state?.waiting?.reason === 'PostStartHookError';
      const postStart = hasRecovered ? undefined : failureOf('FailedPostStartHook');
      const at = { key: container, repair: () => ({ look: describe(pod) }) };
      if (waits || postStart)
        report('postStart', { container }, { ...at, since: postStart?.first, fields: fieldsOfProgram });
      const preStop = failureOf('FailedPreStopHook');
      if (preStop) report('preStop', { container }, { ...at, since: preStop.first });
    }
  },

  evidence: ({ spec: { terminationGracePeriodSeconds = 30 } = {} }) => [
    `its containers have ${terminationGracePeriodSeconds}s to terminate, including their preStop hooks`,
  ],
});

/** The container in a field path such as `spec.containers{cart}`. Undefined: the event names no container. */
const containerOf = ({ involvedObject }: Event): string | undefined =>
  /\{(.+)\}$/.exec(involvedObject?.fieldPath ?? '')?.[1];
