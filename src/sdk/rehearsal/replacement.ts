/** What the controller of a deleted Pod creates, and whether the kubelet can start the new Pod. */
import {
  ConfigMap,
  CSIDriver,
  Job,
  ownerOf,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ReplicaSet,
  StatefulSet,
} from '../../resources/index.ts';
import { toRef } from '../../resources/to-ref.ts';
import { command } from '../commands.ts';
import { ifSeen } from '../define-check.ts';
import { isBeingDeleted, isLive, isReady } from '../pods.ts';
import type { Reader } from '../reader.ts';
import { keyedReferences, keysOfConfigMap } from '../references.ts';
import { describe, patch } from '../repairs.ts';
import type { PodSpec } from '../workloads.ts';
import type { RehearsalReader } from './change.ts';
import { missing, type Setback } from './setback.ts';

const revisionLabel = 'controller-revision-hash';

/** The Pod that a controller creates, before admission. */
export interface ReplacementPod {
  readonly pod: Pod;
  /** The spec that the controller sends. It lacks what admission has added to the old Pod. */
  readonly template: PodSpec;
}

export const ordinalOf = ({ metadata }: Pod): number => Number(/-(\d+)$/.exec(metadata.name)?.[1]);

type ControllerReader = Pick<Reader<typeof ReplicaSet | typeof StatefulSet>, 'get'>;

export function statefulSetOf(pod: Pod, { get }: ControllerReader): StatefulSet | undefined {
  const owner = ownerOf(pod);
  return owner?.kind === 'StatefulSet' ? ifSeen(() => get(StatefulSet, owner)) : undefined;
}

/**
 * The new Pod is like the old Pod, which has the sidecars that webhooks inject. If the controller has a newer template,
 * the new Pod comes from this template.
 */
export function replacementOf(old: Pod, { get }: ControllerReader): ReplacementPod {
  const owner = ownerOf(old);
  const replicaSet = owner?.kind === 'ReplicaSet' ? ifSeen(() => get(ReplicaSet, owner)) : undefined;
  const set = statefulSetOf(old, { get });
  const { metadata, spec } = (replicaSet ?? set)?.spec?.template ?? {};
  const { nodeName: _, ...asBefore } = old.spec ?? {};
  const isOutdated = set !== undefined && ![undefined, old.metadata.labels?.[revisionLabel]].includes(revisionOf(set));
  if (!spec || (isOutdated && keepsRevision(old, set))) return { pod: old, template: asBefore };
  // A Deployment never changes the template of a ReplicaSet. A person may change the template of another ReplicaSet.
  if (!isOutdated && (!replicaSet || ownerOf(replicaSet))) return { pod: old, template: spec };
  const claims = new Set(set?.spec?.volumeClaimTemplates?.map(claim => claim.metadata?.name));
  const volumes = [...(asBefore.volumes ?? []).filter(({ name }) => claims.has(name)), ...(spec.volumes ?? [])];
  const labels = { ...old.metadata.labels, ...metadata?.labels };
  const priority = spec.priorityClassName === asBefore.priorityClassName ? asBefore.priority : undefined;
  const pod: Pod = { ...old, metadata: { ...old.metadata, labels }, spec: { ...spec, volumes, priority }, status: {} };
  return { pod, template: spec };
}

const revisionOf = ({ status }: StatefulSet): string | undefined => status?.updateRevision;

/** A StatefulSet uses its newest template, also with OnDelete. Pods below the partition keep their revision. */
function keepsRevision(pod: Pod, { spec, status }: StatefulSet): boolean {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  const partition = rollingUpdate ? rollingUpdate.partition : status?.currentReplicas;
  return type !== 'OnDelete' && ordinalOf(pod) < (spec?.ordinals?.start ?? 0) + (partition ?? 0);
}

/** The volumes that outlive a Pod. A generic ephemeral volume is created again. */
export const keptVolumes = (
  { metadata: { namespace }, spec }: Pod,
  { get }: Pick<Reader<typeof PersistentVolumeClaim | typeof PersistentVolume>, 'get'>,
): readonly PersistentVolume[] =>
  claimNames(spec).flatMap(name => {
    const volume = get(PersistentVolumeClaim, { namespace, name })?.spec?.volumeName;
    return (volume && get(PersistentVolume, { name: volume })) || [];
  });

function claimNames(spec: PodSpec | undefined): readonly string[] {
  const names: string[] = [];
  for (const { persistentVolumeClaim: claim } of spec?.volumes ?? []) if (claim) names.push(claim.claimName ?? '');
  return names;
}

/** Says why the kubelet cannot start the replacement on any Node. Undefined: no reason is known. */
export const startFailureOf = (old: Pod, pod: Pod, reader: RehearsalReader): Setback | undefined =>
  ifSeen(() => lostClaim(pod, reader)) ??
  ifSeen(() => missingKey(pod, 'ConfigMap', name => keysIn(reader.get(ConfigMap, { ...toRef(pod), name })))) ??
  (pod === old ? undefined : failingRevision(old, reader)) ??
  ifSeen(() => sharedClaim(old, reader));

const keysIn = (configMap: ConfigMap | undefined): readonly string[] | undefined =>
  configMap && keysOfConfigMap(configMap);

/** A running Pod does not notice that a ConfigMap or a Secret is gone. `keysOf` returns undefined if it is. */
export function missingKey(
  { metadata: { namespace }, spec = {} }: Pod,
  kind: 'ConfigMap' | 'Secret',
  keysOf: (name: string) => readonly string[] | undefined,
): Setback | undefined {
  // A controller restores kube-root-ca.crt at once.
  const needed = keyedReferences(spec, kind).filter(({ name, optional }) => !optional && name !== 'kube-root-ca.crt');
  for (const { name, key } of needed) {
    const [keys, cause] = [keysOf(name), { kind, namespace, name }];
    if (!keys) return missing('cannot start', cause);
    if (key !== undefined && !keys.includes(key))
      return {
        reason: `cannot start: ${kind} ${name} has no key ${key}`,
        cause,
        repair: { look: describe(cause), advice: `Restore the key ${key}, or name another key in the Pod template.` },
      };
  }
  return undefined;
}

/** https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection */
function lostClaim({ metadata: { namespace }, spec }: Pod, { get }: RehearsalReader): Setback | undefined {
  for (const name of claimNames(spec)) {
    const [claim, cause] = [
      get(PersistentVolumeClaim, { namespace, name }),
      { kind: 'PersistentVolumeClaim', namespace, name },
    ];
    if (!claim) return missing('cannot start', cause);
    if (!isBeingDeleted(claim)) continue;
    const volume = { kind: 'PersistentVolume', name: claim.spec?.volumeName ?? '' };
    const retain = { spec: { persistentVolumeReclaimPolicy: 'Retain' } };
    return {
      reason: `loses its data: PersistentVolumeClaim ${name} is Terminating, and goes with the old Pod`,
      cause,
      repair: {
        look: describe(cause),
        advice: `Set ${JSON.stringify(retain)} in PersistentVolume ${volume.name} first. Then bind the volume to a new claim.`,
      },
    };
  }
  return undefined;
}

/** The newest template of a StatefulSet may be broken. Other Pods of this revision show that. */
function failingRevision(old: Pod, reader: RehearsalReader): Setback | undefined {
  const set = statefulSetOf(old, reader);
  const pods = set ? reader.list(Pod, { namespace: old.metadata.namespace, owner: toRef(set) }) : [];
  const updated = pods.filter(pod => isLive(pod) && set && pod.metadata.labels?.[revisionLabel] === revisionOf(set));
  const [example] = updated;
  if (!example || updated.some(isReady)) return undefined;
  return {
    reason: `gets the newest template, whose Pod ${example.metadata.name} is not Ready`,
    cause: toRef(example),
    repair: { look: describe(example), advice: 'Repair the rollout of the StatefulSet first, or undo it.' },
  };
}

/** Pods can share a ReadWriteOnce volume only on one Node. The scheduler does not keep such Pods together. */
function sharedClaim(old: Pod, { get, list }: RehearsalReader): Setback | undefined {
  if (old.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution) return undefined;
  for (const { metadata, spec } of keptVolumes(old, { get })) {
    const { accessModes = [], claimRef, csi } = spec ?? {};
    if (!csi?.driver || accessModes.some(mode => mode.endsWith('Many'))) continue;
    const other = list(Pod, { namespace: old.metadata.namespace, node: old.spec?.nodeName }).find(
      pod =>
        pod !== old &&
        isLive(pod) &&
        claimNames(pod.spec).includes(claimRef?.name ?? '') &&
        !pod.spec?.affinity?.podAffinity,
    );
    if (other && get(CSIDriver, { name: csi.driver })?.spec?.attachRequired !== false)
      return {
        reason: `cannot attach ReadWriteOnce volume ${metadata.name} unless it gets the same Node as Pod ${other.metadata.name}`,
        cause: { kind: 'PersistentVolume', name: metadata.name },
        isChance: true,
        repair: { advice: 'Give each Pod its own claim, or keep the Pods together with a required Pod affinity.' },
      };
  }
  return undefined;
}

/**
 * A deleted Pod counts as a failure of its Job. `deleted` is the number of the Job's Pods that are deleted so far.
 * https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-backoff-failure-policy
 */
export function jobFailureOf(old: Pod, deleted: number, { get }: RehearsalReader): Setback | undefined {
  const owner = ownerOf(old);
  const job = owner?.kind === 'Job' ? ifSeen(() => get(Job, owner)) : undefined;
  if (!job) return undefined;
  const { backoffLimit = 6, backoffLimitPerIndex, podFailurePolicy } = job.spec ?? {};
  const rule = podFailurePolicy?.rules?.find(({ onPodConditions = [] }) =>
    onPodConditions.some(({ type }) => type === 'DisruptionTarget'),
  );
  if (rule?.action === 'Ignore') return undefined;
  const advice = 'Wait until the Job is complete, or let a podFailurePolicy ignore DisruptionTarget.';
  if (rule?.action?.startsWith('Fail') || backoffLimitPerIndex === 0)
    return { reason: `is never created: Job ${job.metadata.name} allows no retry, and fails`, repair: { advice } };
  const failures = (job.status?.failed ?? 0) + deleted;
  if (failures <= backoffLimit) return undefined;
  const raised = (job.status?.failed ?? 0) + Math.max(deleted, job.status?.active ?? 0);
  return {
    reason: `is never created: Job ${job.metadata.name} exceeds its backoffLimit of ${backoffLimit}, and fails`,
    repair: {
      fix: patch(job, { spec: { backoffLimit: raised } }),
      warning: 'The Job starts its work again in a new Pod, also after a failure of its own.',
      advice,
    },
  };
}

export const withoutController = (pod: Pod): Setback => ({
  reason: 'is never created: the Pod has no controller',
  repair: { look: command`kubectl get ${pod} -o yaml`, advice: 'Write a Deployment for this Pod, or delete the Pod.' },
});
