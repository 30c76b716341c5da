import {
  ConfigMap,
  CSIDriver,
  CSINode,
  Deployment,
  Job,
  LimitRange,
  MutatingWebhookConfiguration,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  PriorityClass,
  type Ref,
  ReplicaSet,
  ResourceQuota,
  RuntimeClass,
  Service,
  ServiceAccount,
  StatefulSet,
  ValidatingWebhookConfiguration,
} from '../../resources/index.ts';
import { matches } from '../../resources/matches.ts';
import { nearestHint } from '../../text/nearest.ts';
import { isVirtualNode } from '../distributions.ts';
import { isControlPlaneNode } from '../nodes.ts';
import type { Reader } from '../reader.ts';
import type { PlannedChange } from '../settings.ts';

/** The resources that every rehearsal of Pods reads. */
export const rehearsed = [
  Node,
  Pod,
  Deployment,
  ReplicaSet,
  StatefulSet,
  Job,
  PodDisruptionBudget,
  PersistentVolumeClaim,
  PersistentVolume,
  CSINode,
  CSIDriver,
  Namespace,
  ServiceAccount,
  PriorityClass,
  RuntimeClass,
  LimitRange,
  ResourceQuota,
  ConfigMap,
  Service,
  MutatingWebhookConfiguration,
  ValidatingWebhookConfiguration,
] as const;

export type RehearsalReader = Pick<Reader<(typeof rehearsed)[number]>, 'get' | 'list'>;

/** The Nodes of a change. An upgrade begins with the control plane, and leaves out virtual Nodes. */
export function nodesOf({ action, nodes: names = [], selector }: PlannedChange, all: readonly Node[]): readonly Node[] {
  const isNamed = ({ metadata }: Node): boolean =>
    names.includes(metadata.name) || (selector !== undefined && matches(selector, metadata.labels));
  if (action !== 'upgrade') return all.filter(isNamed);
  return all
    .filter(node => !isVirtualNode(node) && ((names.length === 0 && !selector) || isNamed(node)))
    .toSorted((a, b) => Number(isControlPlaneNode(b)) - Number(isControlPlaneNode(a)));
}

/** Says which Nodes of a change do not exist, one sentence each. A misspelt name must not pass as a harmless change. */
export function unknownNodes({ nodes: names = [], selector }: PlannedChange, all: readonly Node[]): readonly string[] {
  const known = all.map(({ metadata }) => metadata.name);
  const selectsNone = selector !== undefined && !all.some(({ metadata }) => matches(selector, metadata.labels));
  return [
    ...names.filter(name => !known.includes(name)).map(name => `there is no Node ${name}${nearestHint(name, known)}`),
    ...(selectsNone ? ['no Node has the labels of --selector'] : []),
  ];
}

/** Does `-n` select the object? An object without a namespace is always reported. */
export const isReported = ({ namespaces }: PlannedChange, { namespace }: Ref): boolean =>
  !namespaces || namespace === undefined || namespaces.includes(namespace);
