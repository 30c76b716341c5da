import { Deployment, Pod, ReplicaSet } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  describe,
  fieldsOfPlacement,
  fieldsOfProgram,
  formatDuration,
  newestReplicaSet,
  ofStandbys,
  podsNotRunning,
  type Repair,
  toRef,
} from 'kubefault/sdk';
import { linesOfRollout, rolloutOf, unlessMeant } from './facts.ts';

/** If progressDeadlineSeconds has this value, the Deployment has no deadline. */
const noDeadline = 2_147_483_647;

export default defineCheck({
  version: 2,
  title: 'No rollout of a Deployment is stalled or reports ProgressDeadlineExceeded',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment',
  subject: Deployment,
  ignores: ['being-deleted'],
  reads: [ReplicaSet],
  enriches: [Pod, ...ofStandbys],
  grace: '10m',
  options: {
    stallAfter: { description: 'A shorter stall does not count', type: 'string', format: 'duration', default: '10m' },
  },
  messages: {
    exceeded: 'reports ProgressDeadlineExceeded after {deadline} without progress: {state}',
    unfinished: 'has not finished its rollout: {state}',
  },
  repair: 'Find out why the new Pods are not available, and correct the Pod template.',
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    ...podsNotRunning('owner'),
    'workload/replica-creation-blocked': 'same-object',
    'rollout/surge-blocked': 'same-object',
    'rollout/generation-not-observed': 'same-object',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(deployment, { list, older, options, report, skip }) {
    const { paused, replicas, progressDeadlineSeconds: seconds = 600 } = deployment.spec ?? {};
    if (paused) return skip('is paused');
    if (replicas === 0) return skip('is scaled to 0');
    const { namespace } = deployment.metadata;
    const rollout = rolloutOf(deployment, () =>
      newestReplicaSet(list(ReplicaSet, { namespace, owner: toRef(deployment) })),
    );
    if (!rollout) return;
    const { state, exceeded, wasComplete, since } = rollout;
    if (wasComplete) return skip('has finished its rollout, and lost Pods afterwards');
    const deadline = seconds >= noDeadline ? 0 : seconds * 1000;
    const repair = (): Repair => ({ look: describe(deployment) });
    const at = { since, unless: unlessMeant(deployment, older), fields: fieldsOfStall(deployment), repair };
    if (exceeded) report('exceeded', { deadline: formatDuration(deadline), state }, { ...at, grace: 0 });
    else report('unfinished', { state }, { ...at, grace: Math.max(deadline, options.stallAfter) });
  },

  evidence: linesOfRollout,
});

/** The template can only be the cause if the controller has created new Pods, and these Pods are not available. */
function fieldsOfStall(deployment: Deployment): readonly string[] {
  const { metadata, status } = deployment;
  const hasNewPods =
    status?.updatedReplicas && status.unavailableReplicas && status.observedGeneration === metadata.generation;
  const isRefused = condition(deployment, 'ReplicaFailure')?.status === 'True';
  return hasNewPods && !isRefused
    ? [...fieldsOfProgram, ...fieldsOfPlacement, 'imagePullSecrets', 'readinessGates']
    : [];
}
