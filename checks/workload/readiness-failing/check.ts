import { EventsOf } from 'kubefault/documents';
import { Pod, ReplicaSet, Service } from 'kubefault/resources';
import {
  condition,
  containersWithoutState,
  defineCheck,
  fieldsOfProgram,
  ofStandbys,
  ownerOf,
  programLacks,
  servicesNeededBy,
  unlessStandbys,
} from 'kubefault/sdk';
import { hasReadySibling, linesOfReadiness, runningContainers, unreadinessOf } from './facts.ts';
import { repairOf } from './repair.ts';

const grace = 180_000;

export default defineCheck({
  version: 2,
  title: 'Every Running Pod is Ready',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-readiness-probes',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [ReplicaSet],
  enriches: [Service, EventsOf, ...ofStandbys],
  grace: '3m',
  messages: {
    notReady: 'is Running but not Ready: {problem}',
    noneReady: {
      escalates: 'notReady',
      text: 'is Running but not Ready, and no other replica is Ready: {problem}',
      severity: 'high',
    },
  },
  repair:
    'Find out why the Pod is not Ready: the events have the answer of the probe. Then correct the probe, or repair the program.',
  fields: [...fieldsOfProgram, 'readinessGates'],
  causedBy: {
    'node/container-runtime-down': 'same-node',
    'workload/pod-evicted': 'predecessor',
    ...programLacks,
    'control-plane/component-not-ready': 'same-pod',
    'workload/cpu-throttled': 'same-pod',
    'dns/coredns-not-synced': 'same-pod',
    'service/no-ready-endpoints': 'related',
    'node/heartbeat-lost': 'same-node',
  },

  examine(pod, { cannotTell, get, list, older, report, skip }) {
    const ready = condition(pod, 'Ready');
    const owner = ownerOf(pod);
    if (owner?.kind === 'Job') return skip('belongs to a Job');
    if (ready?.status === 'True') return;
    if (ready?.reason === 'PodCompleted') return skip('its containers have finished');
    if (pod.status?.phase === 'Pending') return skip('is Pending');
    const containers = runningContainers(pod);
    if (containersWithoutState(pod).length > 0 || !containers.some(({ status }) => status))
      return cannotTell('the state of a container is not reported');
    if (containers.some(({ status }) => !status?.state?.running)) return skip('has a container that is not running');
    const { problem, since, allowed, affected } = unreadinessOf(pod, containers);
    if (owner?.kind === 'DaemonSet' && affected.length === 0 && !pod.spec?.readinessGates?.length)
      return skip('belongs to a DaemonSet, and its containers are ready: its Node is examined');
    const { name: container = '' } = affected[0] ?? containers[0]?.container ?? {};
    const data = { problem, container };
    report('notReady', data, {
      since,
      grace: grace + allowed,
      repair: reader => repairOf(pod, container, reader),
      unless: owner && unlessStandbys([pod], list(Pod, { namespace: pod.metadata.namespace, owner }), older),
      related: reader => servicesNeededBy(pod, affected, reader),
      hasHealthyPeer: () => hasReadySibling(pod, { get, list }),
    });
  },

  evidence: linesOfReadiness,
});
