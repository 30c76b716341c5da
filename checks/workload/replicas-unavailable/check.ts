import { Deployment, Pod, ReplicaSet, ReplicationController, StatefulSet } from 'kubefault/resources';
import {
  defineCheck,
  describe,
  fieldsOfUnready,
  isReady,
  livePodsOf,
  ofStandbys,
  ownerOf,
  podsNotRunning,
  type Repair,
  unlessStandbys,
} from 'kubefault/sdk';
import {
  isBelowMinimum,
  isCrashLooping,
  isRollingUpdate,
  linesOfReplicas,
  unavailableSince,
  waitingForRoom,
} from './facts.ts';

const grace = 300_000;

export default defineCheck({
  version: 2,
  title: 'Every workload has its desired number of replicas available',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/',
  subject: [Deployment, ReplicaSet, StatefulSet, ReplicationController],
  ignores: ['being-deleted'],
  reads: [Pod],
  enriches: ofStandbys,
  grace: '5m',
  options: {
    minAvailableRatio: {
      description: 'Share of the desired replicas that must be available',
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 1,
    },
  },
  messages: {
    short: 'has {available} of {wanted} replicas available',
    belowMinimum: { text: 'has {available} of {wanted} replicas (MinimumReplicasUnavailable)', severity: 'high' },
    none: { text: 'has 0 of {wanted} replicas available', severity: 'high' },
  },
  repair: 'Correct the problem that the conditions and the events name.',
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'workload/pod-evicted': 'predecessor',
    ...podsNotRunning('owner'),
    'workload/replica-creation-blocked': 'same-object',
    'rollout/paused': 'same-object',
    'control-plane/scheduler-inactive': 'cluster-wide',
    'dns/coredns-pending': 'owner',
    'control-plane/controller-manager-inactive': 'cluster-wide',
    'node/pods-stranded-on-lost-node': 'owner',
  },

  examine(workload, { cannotTell, list, older, options, report, skip }) {
    const { metadata, spec, status } = workload;
    if (ownerOf(workload)?.kind === 'Deployment') return skip('belongs to a Deployment, which is examined itself');
    const wanted = spec?.replicas ?? 1;
    if (wanted === 0) return skip('is scaled to 0');
    const available = status?.availableReplicas ?? 0;
    // Floating point gives slightly more than 7 for 0.07 * 100, which must not be rounded up to 8.
    const needed = Math.ceil(wanted * options.minAvailableRatio - 1e-9);
    if (available >= needed) {
      if (!((metadata.generation ?? 1) <= (status?.observedGeneration ?? 0)))
        cannotTell('its controller has not observed the latest generation');
      return;
    }
    if (available > 0 && isRollingUpdate(workload, wanted - available, older))
      return skip('is being rolled out, and lacks no more than its maxUnavailable');
    const pods = livePodsOf(workload, { list });
    if (available + waitingForRoom(workload, pods) >= needed) return skip('has Pods that wait for spare room');
    const loops = isCrashLooping(workload, pods, older);
    // The controller counts a Pod as available only after minReadySeconds.
    const patience = loops ? 0 : grace + (spec?.minReadySeconds ?? 0) * 1000;
    const notCausedBy = [
      ...(pods.length > 0 ? ['rollout/paused'] : []),
      ...(pods.every(({ spec }) => spec?.nodeName) ? ['control-plane/scheduler-inactive'] : []),
      ...(pods.length >= wanted && pods.some(isUnready) ? ['control-plane/controller-manager-inactive'] : []),
    ];
    const unless = pods.length >= needed ? unlessStandbys(pods.filter(isUnready), pods, older) : undefined;
    // If all Pods are Ready, some are missing. The events of the workload then name the cause.
    const suspect = pods.find(isUnready);
    const repair = (): Repair => ({ look: describe(suspect ?? workload) });
    const at = {
      grace: patience,
      since: unavailableSince(workload, pods),
      notCausedBy,
      unless,
      fields: fieldsOfUnready(suspect),
      repair,
    };
    const data = { wanted, available };
    if (available === 0) report('none', data, at);
    else report(isBelowMinimum(workload) ? 'belowMinimum' : 'short', data, at);
  },

  evidence: linesOfReplicas,
});

const isUnready = (pod: Pod): boolean => !isReady(pod);
