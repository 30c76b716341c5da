import { Event, Pod } from 'kubefault/resources';
import {
  containersWithoutState,
  correctProbePort,
  crashLoopOf,
  defineCheck,
  describe,
  fieldsOfProgram,
  formatDuration,
  linesOfProbes,
  plural,
  probedContainers,
  probeEvents,
  programLacks,
  type Repair,
} from 'kubefault/sdk';
import { livenessOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No container fails its liveness probe repeatedly',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-a-liveness-command',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Event],
  options: {
    window: { description: 'Older probe failures do not count', type: 'string', format: 'duration', default: '1h' },
    minFailures: { description: 'Failures that count without a restart', type: 'integer', minimum: 1, default: 3 },
  },
  messages: {
    killed: 'container {container} was restarted {times} within {window}, because its liveness probe failed',
    killedOften: {
      text: 'container {container} keeps restarting, {times} within {window}, because its liveness probe fails',
      severity: 'high',
    },
    killedNotReady: {
      text: 'container {container} is not ready, and was restarted {times} within {window}, because its liveness probe failed',
      severity: 'high',
    },
    failing: 'the liveness probe of container {container} failed {times} within {window}, without a restart so far',
    failingNotReady: {
      text: 'the liveness probe of container {container} failed {times} within {window}, and the container is not ready',
      severity: 'high',
    },
  },
  repair:
    'If the program hangs, repair the program. Otherwise correct the liveness probe of container {container}, or raise its timeoutSeconds.',
  fields: fieldsOfProgram,
  causedBy: {
    ...programLacks,
    'workload/cpu-throttled': 'same-pod',
    'capacity/node-cpu-saturated': 'same-node',
    'control-plane/component-not-ready': 'same-pod',
  },

  examine(pod, { cannotTell, derive, older, options: { minFailures, window }, report, skip }) {
    const probed = probedContainers(pod).filter(({ container }) => container.livenessProbe);
    if (probed.length === 0) return skip('has no liveness probe');
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
    const isRecent = (time: string | undefined): boolean => time === undefined || !older(time, window);
    for (const { container, status = {} } of probed) {
      if (typeof crashLoopOf(status, startedAt => older(startedAt, '2m')) === 'object') continue;
      const { name = '' } = container;
      const events = derive(probeEvents)
        .of(pod)
        .filter(
          ({ container, last, probe }) => [name, ''].includes(container) && probe === 'liveness' && isRecent(last),
        );
      const found = livenessOf(status, events, { isRecent, minFailures, window });
      if (found === 'unknown') cannotTell('the last termination of a container is not reported');
      if (typeof found !== 'object') continue;
      const data = { container: name, times: plural(found.count, 'time'), window: formatDuration(window) };
      const repair = (): Repair =>
        correctProbePort(
          pod,
          name,
          'livenessProbe',
          events.flatMap(({ about, message }) => (about === 'failure' ? message : [])),
        ) ?? { look: describe(pod) };
      report(found.message, data, { key: name, since: found.since, repair });
    }
  },

  evidence: linesOfProbes,
});
