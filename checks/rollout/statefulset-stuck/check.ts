import { ControllerRevision, Pod, StatefulSet } from 'kubefault/resources';
import {
  command,
  defineCheck,
  describe,
  fieldsOfUnready,
  formatReadiness,
  isBeingDeleted,
  isInCrashLoop,
  isReady,
  lastWritten,
  later,
  ofStandbys,
  plural,
  podsNotRunning,
  type Repair,
  toRef,
  unlessStandbys,
  waitsForSpareRoom,
} from 'kubefault/sdk';
import { blockerOf, claimsOfOrdinal, ordinalsOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No update or scale-up of a StatefulSet is stuck',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback',
  subject: StatefulSet,
  ignores: ['being-deleted'],
  reads: [Pod, ControllerRevision],
  enriches: ofStandbys,
  grace: '10m',
  options: {
    onDeleteMaxAge: {
      description: 'How long Pods may keep an old revision with strategy OnDelete',
      type: 'string',
      format: 'duration',
      default: '24h',
    },
  },
  messages: {
    notReady: {
      text: 'has {done}, and waits for Pod {pod}, which is not Ready',
      repair: 'Find out why Pod {pod} is not Ready. If you correct the Pod template, also delete this Pod.',
    },
    missing: {
      text: 'has {done}, and Pod {pod} was not created',
      repair: 'Correct the cause that the last events of the StatefulSet name.',
    },
    onDelete: {
      text: 'has {done}: with strategy OnDelete, the other Pods keep their old revision until they are deleted',
      severity: 'low',
      repair: 'Delete the old Pods one after another. Begin with Pod {next}.',
    },
  },
  causedBy: {
    'workload/stuck-terminating': 'owner',
    ...podsNotRunning('owner'),
    'workload/replica-creation-blocked': 'same-object',
    'storage/pvc-pending': 'related',
    'node/pods-stranded-on-lost-node': 'owner',
  },

  examine(set, { cannotTell, get, list, older, options, report, skip }) {
    const { metadata, spec, status } = set;
    const { namespace } = metadata;
    if (spec?.replicas === 0) return skip('is scaled to 0');
    const name = status?.updateRevision;
    if (!name || (status.observedGeneration ?? 0) < (metadata.generation ?? 1))
      return cannotTell('its controller has not observed the latest generation');
    const pods = list(Pod, { namespace, owner: toRef(set) });
    const ordinals = ordinalsOf(set, pods);
    const outdated = ordinals.filter(({ isOutdated }) => isOutdated);
    const done = `${ordinals.length - outdated.length} of ${plural(ordinals.length, 'Pod')} up to date`;
    const blocker = blockerOf(set, ordinals);
    if (blocker) {
      const { pod, since } = blocker;
      const related = claimsOfOrdinal(set, pod.name);
      if (pod.object) {
        if (waitsForSpareRoom(pod.object)) return skip('has a Pod that waits for spare room');
        const unless =
          outdated.length === 0
            ? unlessStandbys(
                pods.filter(other => !isReady(other)),
                pods,
                older,
              )
            : undefined;
        const { object, isOutdated } = pod;
        const fields = isOutdated ? [] : fieldsOfUnready(object);
        const at = {
          since,
          related: [toRef(object), ...related],
          unless,
          fields,
          repair: () => unblock(object, isOutdated),
        };
        report('notReady', { done, pod: pod.name }, isInCrashLoop(pod.object, older) ? { ...at, grace: 0 } : at);
      } else report('missing', { done, pod: pod.name }, { since, related, repair: () => ({ look: describe(set) }) });
      return;
    }
    const next = outdated.at(-1)?.name;
    if (spec?.updateStrategy?.type !== 'OnDelete' || !next) return;
    const revision = get(ControllerRevision, { namespace, name });
    // After a rollback, the ControllerRevision is older than the change. So the last write to the spec counts, too.
    const since = later(revision?.metadata.creationTimestamp, lastWritten(metadata, 'spec'));
    if (!since) return cannotTell('the age of its revision is not known');
    const repair = (): Repair => ({
      fix: command`kubectl delete ${{ kind: 'Pod', namespace, name: next }}`,
      warning: 'Replaces one Pod. Delete the next old Pod only after the new Pod is Ready.',
    });
    if (older(since, options.onDeleteMaxAge)) report('onDelete', { done, next }, { since, grace: 0, repair });
  },

  evidence: (set, { list }) => [
    `revisions: ${set.status?.currentRevision ?? '(none)'} to ${set.status?.updateRevision ?? '(none)'}`,
    `${set.spec?.podManagementPolicy ?? 'OrderedReady'}, partition ${set.spec?.updateStrategy?.rollingUpdate?.partition ?? 0}`,
    ...list(Pod, { namespace: set.metadata.namespace, owner: toRef(set) }).map(formatReadiness),
  ],
});

/**
 * The controller never replaces a Pod that is not Ready, even if its template has been corrected.
 * https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback
 */
const unblock = (pod: Pod, isOutdated: boolean): Repair => ({
  look: describe(pod),
  ...(isOutdated &&
    !isBeingDeleted(pod) && {
      fix: command`kubectl delete ${pod}`,
      warning: 'Replaces the Pod by a Pod of the latest revision.',
    }),
});
