import type { AnyObject } from '../evidence/table.ts';
import type { Labels, Links, Ref } from '../resources/resource.ts';
import { tolerates } from '../resources/taints.ts';
import { formatRef } from '../resources/to-ref.ts';

/** An object that the run has read. `links` throws if a connection needs a hidden value. */
export interface KnownObject {
  readonly object: AnyObject;
  readonly links: () => Links;
}

type Selector = NonNullable<Links['selects']>[number];

/** Finds objects among the evidence of the run. */
export interface ClusterObjects {
  readonly find: (ref: Ref) => KnownObject | undefined;
  /** The objects that `owner` controls directly. `owner` is a name as `formatRef` writes names. */
  readonly ownedBy: (owner: string) => readonly Ref[];
  readonly selectedBy: (selector: Selector) => readonly Ref[];
}

/** The object of a finding, and what connects this object to others. Names are as `formatRef` writes them. */
export interface FindingPlace {
  /**
   * The object of the finding. Several objects for a finding that an incomplete check may have missed on one of them.
   */
  readonly objects: ReadonlySet<string>;
  readonly kind?: string | undefined;
  readonly namespace?: string | undefined;
  readonly labels?: Labels | undefined;
  /** Labels of the Pods that the object creates. */
  readonly makes?: Labels | undefined;
  /** The controller of the object, the controller of that controller, and so on. */
  readonly owners: ReadonlySet<string>;
  /** Names of Nodes: the object itself, the Node that a Pod runs on, or the Nodes that a finding names. */
  readonly nodes: ReadonlySet<string>;
  /** Objects that the object names, such as the ConfigMaps of a Pod. */
  readonly references?: ReadonlySet<string>;
  /** Objects that are missing, outdated or waiting because of the finding. */
  readonly supplies?: readonly string[];
  /** The selectors by which the object finds other objects. */
  readonly selects?: readonly Selector[];
  /** Other objects that the finding names. */
  readonly related?: readonly Ref[] | undefined;
}

/**
 * The place of a finding on the object `on`. `top` is the controller that reports name instead of the object. `related`
 * has other objects that the finding names.
 */
export function placeOf(
  on: Ref,
  top: Ref,
  related: readonly Ref[],
  { find }: Pick<ClusterObjects, 'find'>,
): FindingPlace {
  const known = find(on);
  // A Pod that waits for a Node can name Nodes that are reserved for other Pods. Their problems do not matter to the
  // Pod.
  const relevant = related.filter(ref => ref.kind !== 'Node' || !isReservedFrom(known, find(ref)));
  const owners = new Set<string>();
  for (let owner = ownerOf(known); owner && !owners.has(formatRef(owner)); owner = ownerOf(find(owner)))
    owners.add(formatRef(owner));
  // If the ReplicaSet of a Pod was not read, the loop does not reach its Deployment. But `top` names the Deployment.
  if (formatRef(top) !== formatRef(on)) owners.add(formatRef(top));
  // A finding on the cluster itself is about the Nodes that the finding names.
  const nodes = on.kind === 'Cluster' ? relevant.flatMap(ref => nodeOf(ref, undefined)) : nodeOf(on, known);
  return {
    objects: new Set([formatRef(on)]),
    kind: on.kind,
    namespace: on.kind === 'Namespace' ? on.name : on.namespace,
    labels: ifKnown(() => known?.object.metadata.labels),
    makes: ifKnown(() => known?.links().makes),
    owners,
    nodes: new Set(nodes),
    references: new Set((ifKnown(() => known?.links().references) ?? []).map(formatRef)),
    selects: ifKnown(() => known?.links().selects) ?? [],
    related: relevant,
  };
}

/** The place of a finding that an incomplete check may have missed on any of these objects. */
export function placeOfAll(refs: readonly Ref[], { find }: Pick<ClusterObjects, 'find'>): FindingPlace {
  return {
    objects: new Set(refs.map(formatRef)),
    owners: new Set(),
    nodes: new Set(refs.flatMap(ref => nodeOf(ref, find(ref)))),
  };
}

/** Does the Pod wait for a Node, and does this Node have a taint that the Pod does not tolerate? */
function isReservedFrom(pod: KnownObject | undefined, node: KnownObject | undefined): boolean {
  const tolerations = ifKnown(() => pod?.links().tolerates);
  const nodeOfPod = ifKnown(() => pod?.links().node);
  if (!tolerations || nodeOfPod) return false;
  const taints = ifKnown(() => node?.links().reservedBy) ?? [];
  return taints.some(taint => !tolerations.some(toleration => tolerates(toleration, taint)));
}

/** The controller of an object. A Node does not count: it owns mirror Pods, but does not create them. */
function ownerOf(known: KnownObject | undefined): Ref | undefined {
  const owner = ifKnown(() => known?.links().owner);
  return owner?.kind === 'Node' ? undefined : owner;
}

/** The name of the Node that the object belongs to, or of the Node itself. Empty if there is no such Node. */
function nodeOf({ kind, name }: Ref, known: KnownObject | undefined): readonly string[] {
  if (kind === 'Node') return [name];
  const node = ifKnown(() => known?.links().node);
  return node ? [node] : [];
}

/** Calls `look`, and returns its result. Undefined if a value is hidden, or if the resource of a plugin throws. */
function ifKnown<T>(look: () => T): T | undefined {
  try {
    return look();
  } catch {
    return undefined;
  }
}
