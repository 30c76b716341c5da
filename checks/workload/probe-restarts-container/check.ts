import { Event, Pod, Service } from 'kubefault/resources';
import {
  containersWithoutState,
  correctProbePort,
  defineCheck,
  describe,
  fieldsOfProgram,
  formatDuration,
  linesOfProbes,
  plural,
  probedContainers,
  probeEvents,
  programLacks,
  servicesIn,
} from 'kubefault/sdk';
import { killsOf } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'No container is killed repeatedly by its startup or liveness probe',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-startup-probes',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Event],
  enriches: [Service],
  options: {
    window: { description: 'Older kills do not count', type: 'string', format: 'duration', default: '1h' },
    minKills: { description: 'Minimum kills within the window', type: 'integer', minimum: 1, default: 2 },
  },
  messages: {
    startup: 'container {container} was killed {times} within {window}, because its startup probe failed',
    liveness: {
      text: 'container {container} is in a crash loop: it was killed {times} within {window}, because its liveness probe failed',
      repair: 'Correct the liveness probe of container {container}. If the program starts slowly, add a startup probe.',
    },
    startedAtLast: {
      text: 'container {container} has started now, but was killed {times} within {window}, because its startup probe failed',
      severity: 'medium',
    },
  },
  repair: 'Correct the startup probe of container {container}. If the program starts slowly, raise failureThreshold.',
  fields: fieldsOfProgram,
  causedBy: {
    ...programLacks,
    'workload/cpu-throttled': 'same-pod',
    'service/no-ready-endpoints': 'related',
    'capacity/node-cpu-saturated': 'same-node',
  },

  examine(pod, { cannotTell, derive, older, options: { minKills, window }, report, skip }) {
    const probed = probedContainers(pod);
    if (probed.length === 0) return skip('has neither a startup nor a liveness probe');
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
    // The container restarts after each kill, except perhaps the last. So the kills can exceed the restarts by one.
    const killable = probed.filter(({ status }) => (status?.restartCount ?? minKills) + 1 >= minKills);
    if (killable.length === 0) return;
    const recent = derive(probeEvents)
      .of(pod)
      .filter(({ last }) => last === undefined || !older(last, window));
    for (const candidate of killable) {
      const kills = killsOf(candidate, recent, {
        fewest: minKills,
        isSettled: startedAt => older(startedAt, '2m'),
        window,
      });
      if (!kills) continue;
      const { livenessProbe, name: container = '', startupProbe } = candidate.container;
      const commands = [livenessProbe, startupProbe].flatMap(probe => probe?.exec?.command ?? []);
      const data = { container, times: plural(kills.count, 'time'), window: formatDuration(window) };
      report(kills.message, data, {
        key: container,
        since: kills.since,
        repair() {
          const probe = kills.message === 'liveness' ? 'liveness' : 'startup';
          // A program that starts slowly also refuses connections. So only the failures of a liveness probe count.
          const failures = recent.filter(event => event.probe === 'liveness' && event.about === 'failure');
          const messages = probe === 'liveness' ? failures.map(({ message }) => message) : [];
          return correctProbePort(pod, container, `${probe}Probe`, messages) ?? { look: describe(pod) };
        },
        related: reader => servicesIn(commands, pod, reader),
      });
    }
  },

  evidence: linesOfProbes,
});
