import { Deployment, Node, PersistentVolumeClaim, Pod, ReplicaSet } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  excerpt,
  fieldsOfPlacement,
  makeRoomForRollout,
  mayBeUnavailable,
  needSameRoom,
  newestReplicaSet,
  parseQuantity,
  podSpecOf,
  type Ref,
  stopOldPodFirst,
  toRef,
} from 'kubefault/sdk';
import { noRoom, unschedulablePod } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'Every Deployment with an effective maxUnavailable of 0 has room for a surge Pod',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment',
  subject: Deployment,
  ignores: ['being-deleted'],
  reads: [ReplicaSet, Pod, Node, PersistentVolumeClaim],
  grace: '2m',
  options: {
    static: {
      description: 'Also report what will block the next rollout',
      type: 'boolean',
      default: true,
    },
  },
  messages: {
    noNode: {
      text: 'has a stuck rollout: no Pod may be unavailable, and new Pod {pod} is unschedulable: {reason}',
      severity: 'high',
    },
    quota: {
      text: 'has a stuck rollout: no Pod may be unavailable, and a ResourceQuota forbids the new Pod: {reason}',
      severity: 'high',
    },
    noRoom: 'cannot be updated: no Pod may be unavailable, and {reason}',
  },
  repair: 'Make room for one more Pod. If the new Pod fits where an old Pod runs, set maxUnavailable to 1.',
  causedBy: {
    'scheduling/pod-unschedulable': 'owner',
    'scheduling/insufficient-resources': 'owner',
    'scheduling/pod-affinity-unsatisfiable': 'owner',
    'capacity/quota-exceeded': 'related',
    'storage/multi-attach': 'owner',
  },

  examine(deployment, { cannotTell, get, list, options, report, skip }) {
    const { metadata, spec } = deployment;
    const { namespace } = metadata;
    if (spec?.replicas === 0) return skip('is scaled to 0');
    if (spec?.paused) return skip('is paused');
    if (spec?.strategy?.type === 'Recreate') return skip('uses strategy Recreate');
    if (mayBeUnavailable(deployment) > 0) return;
    const sets = list(ReplicaSet, { namespace, owner: toRef(deployment) });
    const newest = newestReplicaSet(sets);
    if (!newest && sets.length > 0) return cannotTell('one of its ReplicaSets has no revision');
    if (newest && sets.some(set => set !== newest && set.status?.replicas)) {
      const isAlike = sets.every(set => !set.status?.replicas || needSameRoom(podSpecOf(set), podSpecOf(newest)));
      const failure = condition(newest, 'ReplicaFailure');
      const { message = '', lastTransitionTime: since } = failure ?? {};
      if (failure?.status === 'True' && message.includes('exceeded quota'))
        return report(
          'quota',
          { reason: excerpt(message) },
          {
            since,
            related: [toRef(newest), ...quotasIn(message, namespace)],
            fields: ['resources'],
            repair: () => (isAlike && fitsAfterOne(message) ? stopOldPodFirst(deployment) : undefined),
          },
        );
      const pending = unschedulablePod(list(Pod, { namespace, owner: toRef(newest) }));
      if (pending)
        return report(
          'noNode',
          { pod: pending.pod.metadata.name, reason: pending.reason },
          { ...pending.at, fields: fieldsOfPlacement, repair: reader => makeRoomForRollout(pending.pod, reader) },
        );
    }
    const reason = options.static ? noRoom(deployment, { get, list }) : undefined;
    if (reason) report('noRoom', { reason }, { grace: 0, repair: () => stopOldPodFirst(deployment) });
  },

  evidence({ spec }) {
    const { maxSurge = '25%', maxUnavailable = '25%' } = spec?.strategy?.rollingUpdate ?? {};
    return [`maxSurge ${maxSurge}, maxUnavailable ${maxUnavailable} of ${spec?.replicas ?? 1}`];
  },
});

/** Finds the ResourceQuotas that a message names, such as `exceeded quota: compute, requested: ...`. */
const quotasIn = (message: string, namespace: string | undefined): readonly Ref[] =>
  [...message.matchAll(/exceeded quota: ([^,\s]+)/g)].map(([, name = '']) => ({
    kind: 'ResourceQuota',
    namespace,
    name,
  }));

/** If a quota was lowered below its use, a new Pod does not fit even after an old Pod has gone. */
function fitsAfterOne(message: string): boolean {
  const [used = [], limited = []] = [/used: (\S+)/, /limited: (\S+)/].map(pattern =>
    [...(pattern.exec(message)?.[1] ?? '').matchAll(/=([^,]+)/g)].map(([, amount = '']) => parseQuantity(amount)),
  );
  return used.length > 0 && used.every((amount, i) => amount !== undefined && amount <= (limited[i] ?? -1n));
}
