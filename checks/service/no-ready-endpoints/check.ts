import { EndpointSlice, Pod, Service } from 'kubefault/resources';
import {
  command,
  containerStatuses,
  defineCheck,
  describe,
  formatReadiness,
  formatRef,
  isLive,
  isReady,
  plural,
  podControllers,
  podsNotRunning,
  podTemplates,
  type Ref,
  type Repair,
  readyEndpoints,
  selectedPods,
  selectsTemplate,
  slicesOf,
  toRef,
  vacancyOf,
  waitsForSpareRoom,
} from 'kubefault/sdk';
import { emptySince, referrers, referrersOf, usersOf } from './facts.ts';

export default defineCheck({
  version: 4,
  title: 'Every Service that has a selector or is referenced has a ready endpoint',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, Pod, ...podControllers, ...referrers],
  grace: '2m',
  options: {
    ignoreScaledToZero: {
      description:
        'Skip a Service whose selector matches only workloads that are scaled to zero, if nothing needs the Service',
      type: 'boolean',
      default: true,
    },
  },
  messages: {
    noEndpoint: 'has no endpoints',
    noLeader: {
      text: 'has no endpoints: no Pod has the label {role}',
      repair: 'Start or repair the operator that gives one of the Pods the label {role}.',
    },
    noneReady: 'has {endpoints}, and none is ready',
    scaledToZero: {
      text: 'has no endpoints: {workload} has 0 desired Pods, but {user} needs the Service',
      repair: 'Let {workload} run Pods again.',
    },
  },
  repair: 'Find out why no Pod of the Service is Ready. A Service without a selector needs an EndpointSlice.',
  causedBy: {
    'node/pods-stranded-on-lost-node': 'selector',
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    ...podsNotRunning('selector'),
    'service/selector-matches-no-pods': 'same-object',
    'service/named-target-port-unresolved': 'same-object',
    'service/endpoints-stale': 'same-object',
    'dns/coredns-pending': 'selector',
    // If no Pod can be created, the Service has no Pod to select.
    'workload/replica-creation-blocked': 'selector',
    'rollout/paused': 'selector',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(service, { derive, get, list, options, report, skip }) {
    const { type, ports, selector = {} } = service.spec ?? {};
    if (type === 'ExternalName') return skip('is an ExternalName');
    const slices = slicesOf(service, { list });
    const ready = slices.filter(slice => readyEndpoints(slice).length > 0);
    const reachable = !ports?.length || ready.some(slice => slice.ports?.length);
    if (ready.length > 0) return reachable ? undefined : skip('has ready endpoints without any port');
    const pods = selectedPods(service, { list });
    const related = Object.keys(selector).length === 0 ? referrersOf(service, { list }) : undefined;
    if (related?.length === 0) return skip('has no selector, and nothing refers to it');
    const live = pods.filter(isLive);
    const isSpare = live.length > 0 && live.every(waitsForSpareRoom) && (type ?? 'ClusterIP') === 'ClusterIP';
    if (isSpare && usersOf(service, { get, list }).length === 0) return skip('its Pods wait for spare room');
    // The events of this object report why the Service has no Ready Pod.
    let suspect = toRef(live.find(pod => !isReady(pod)) ?? live[0] ?? service);
    let role: string | undefined;
    if (!related && live.length === 0) {
      const mine = derive(podTemplates)
        .in(service.metadata.namespace ?? '')
        .filter(template => selectsTemplate(selector, template));
      const isWanted = mine.some(template => template.isWanted);
      const [idle] = mine;
      if (options.ignoreScaledToZero && idle && !isWanted) {
        const users = usersOf(service, { get, list });
        const [user] = users;
        if (!user) return skip('its workloads have 0 desired Pods');
        const data = { workload: formatRef(idle.of), user: formatRef(user) };
        return report('scaledToZero', data, {
          since: emptySince(service, slices, pods),
          related: users.slice(0, 10),
          repair: () => scaleUp(idle.of),
        });
      }
      const vacancy = mine.length > 0 ? undefined : vacancyOf(service, { derive, list });
      if (vacancy && !vacancy.missing) return skip(vacancy.reason);
      role = vacancy?.missing;
      suspect = mine[0]?.of ?? suspect;
    }
    // If no Pod is Ready, the endpoints are up to date. So the controller manager is not the cause.
    const isUpToDate = live.length > 0 && !pods.some(isReady);
    const notCausedBy = [
      ...(isUpToDate ? ['control-plane/controller-manager-inactive'] : []),
      ...(live.length > 0 ? ['rollout/paused'] : []),
    ];
    // A crash-looping Pod is Ready between crashes, so `since` is only the latest crash.
    const recurs = live.some(pod => containerStatuses(pod).some(({ restartCount = 0 }) => restartCount > 0));
    const at = {
      since: emptySince(service, slices, pods),
      recurs,
      related: related ?? [],
      notCausedBy,
      repair: () => ({ look: describe(suspect) }),
    };
    const endpoints = slices.flatMap(slice => slice.endpoints ?? []).length;

    if (role) report('noLeader', { role }, at);
    else if (endpoints === 0) report('noEndpoint', {}, at);
    else report('noneReady', { endpoints: plural(endpoints, 'endpoint') }, at);
  },

  evidence: (service, { list }) => selectedPods(service, { list }).map(formatReadiness),
});

/** DaemonSets and Jobs have no replicas. */
const scaleUp = (workload: Ref): Repair =>
  ['DaemonSet', 'Job'].includes(workload.kind)
    ? { look: describe(workload) }
    : { fix: command`kubectl scale ${workload} --replicas=1` };
