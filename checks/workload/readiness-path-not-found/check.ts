import { Event, Pod } from 'kubefault/resources';
import {
  condition,
  containerStatuses,
  defineCheck,
  describe,
  eventTime,
  eventTimes,
  formatProbe,
  isReady,
  lastingContainers,
  later,
  oldestFirst,
  podEvents,
  workloadOf,
} from 'kubefault/sdk';

/** A single 404 can come from a proxy or a server that is still loading its routes. */
const fewestAnswers = 3;

export default defineCheck({
  version: 1,
  title: 'No readiness probe of a new Pod gets HTTP 404',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference:
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-readiness-probes',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Event],
  grace: '30s',
  messages: { notFound: 'has never been Ready: the readiness probe of container {container} gets HTTP 404 for {path}' },
  repair: 'Correct the path of the probe. If the program answers 404 while it starts, add a startup probe.',
  fields: ['container.readinessProbe', 'container.image'],
  explains: {
    'workload/readiness-failing': 'same-pod',
    'workload/replicas-unavailable': 'owner',
    'rollout/progress-deadline-exceeded': 'owner',
  },

  examine(pod, { derive, list, report }) {
    if (isReady(pod)) return;
    for (const { name, readinessProbe, startupProbe } of lastingContainers(pod.spec)) {
      const { ready, started, state } = containerStatuses(pod).find(status => status.name === name) ?? {};
      const startedAt = state?.running?.startedAt;
      if (!readinessProbe?.httpGet || ready || !startedAt || (startupProbe && !started)) continue;
      const wasReady = Date.parse(condition(pod, 'Ready')?.lastTransitionTime ?? '') > Date.parse(startedAt);
      const isOfProbe = ({ involvedObject, message = '' }: Event): boolean =>
        message.includes('Readiness probe') && involvedObject?.fieldPath?.endsWith(`{${name}}`) === true;
      const last = wasReady ? undefined : oldestFirst(derive(podEvents).of(pod).filter(isOfProbe)).at(-1);
      if (!last?.message?.includes('statuscode: 404') || (last.series?.count ?? last.count ?? 1) < fewestAnswers)
        continue;
      if (Date.parse(eventTime(last) ?? '') < Date.parse(startedAt)) continue;

      const { path = '/' } = readinessProbe.httpGet;
      // If the same path works in another Pod, this program may answer 404 until it has started, as Tomcat does.
      const worksElsewhere = list(Pod, { namespace: pod.metadata.namespace }).some(
        other =>
          isReady(other) &&
          workloadOf(other).name === workloadOf(pod).name &&
          lastingContainers(other.spec).some(each => each.name === name && each.readinessProbe?.httpGet?.path === path),
      );
      const since = later(eventTimes(last).first, startedAt);
      const at = {
        key: name,
        since,
        ...(worksElsewhere && { grace: '5m' as const }),
        repair: () => ({ look: describe(pod) }),
      };
      report('notFound', { container: name ?? '', path }, at);
    }
  },

  evidence: ({ spec }) =>
    lastingContainers(spec).flatMap(({ name, readinessProbe }) =>
      readinessProbe ? `probe of container ${name}: ${formatProbe(readinessProbe)}` : [],
    ),
});
