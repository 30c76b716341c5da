import { builtinResources } from '../../resources/builtin-resources.ts';
import { Event } from '../../resources/event.ts';
import { deploymentAbove } from '../../resources/owner-of.ts';
import { Pod } from '../../resources/pod.ts';
import { type AnyResource, kindOf, type Links, type Ref } from '../../resources/resource.ts';
import { formatRef, toRef } from '../../resources/to-ref.ts';
import type { KubeObject } from '../../resources/wire.ts';
import { Job, ReplicaSet } from '../../resources/workloads.ts';
import type { RawObject } from '../raw-object.ts';

/** Objects that are not in a recording, although another recorded object shows that they exist. */
export interface MissingObjects {
  /** `Node worker-2`, `Pods of ReplicaSet shop/web-5b9c` */
  readonly what: string;
  /** Undefined for objects without a namespace. */
  readonly namespace: string | undefined;
  /** `Pod shop/web-1 runs on Node worker-2` */
  readonly proof: string;
  /**
   * - `unless-changed`: the objects may have been created or deleted between two calls of kubectl.
   * - `likely`: there may be no such objects, for example no Pods behind a Service.
   */
  readonly certainty: 'certain' | 'unless-changed' | 'likely';
}

/** A recorded object of a known resource, with the objects that it points at. */
interface LinkedObject {
  readonly object: KubeObject<string, { readonly status?: { readonly phase?: string } }>;
  readonly ref: Ref;
  readonly links: Links;
}

/** Objects that must exist because another object points at them. */
interface ExpectedObjects extends Omit<Ref, 'name'> {
  readonly what: string;
  readonly count: number;
  readonly recordedCount: number;
  /** `runs on Node worker-2` */
  readonly relation: string;
}

/** Controllers create and delete objects of these kinds all the time. */
const shortLivedKinds: ReadonlySet<string> = new Set([Pod, ReplicaSet, Job].map(kindOf));

/** The built-in resources by id: `apps/v1/Deployment`. */
const resources: ReadonlyMap<string, AnyResource> = new Map(builtinResources.map(resource => [resource.id, resource]));

/**
 * Finds objects that exist in the cluster, but are missing in the recording. Recorded objects name them: a Pod names
 * its Node, its namespace and its owner. Returns the missing objects by kind.
 */
export function missingObjects(objects: readonly RawObject[]): ReadonlyMap<string, readonly MissingObjects[]> {
  const linkedObjects = objects.flatMap(object => unlessMalformed(() => withLinks(object)));
  const inventory = new Inventory(linkedObjects);
  const missing = new Map<string, MissingObjects[]>();
  for (const linked of linkedObjects) {
    // The owner and the Node of a finished or deleted Pod may no longer exist.
    if (linked.object.metadata.deletionTimestamp || isFinished(linked)) continue;
    for (const expected of unlessMalformed(() => expectedBy(linked, inventory))) {
      const { kind, what, namespace, count, recordedCount, relation } = expected;
      // A controller can be scaled during the recording, but rarely to more than twice its size.
      if (recordedCount * 2 >= count) continue;
      const missingOfKind = missing.get(kind) ?? [];
      missingOfKind.push({
        what,
        namespace,
        proof: `${formatRef(linked.ref)} ${relation}`,
        certainty: certaintyOf(linked, expected),
      });
      missing.set(kind, missingOfKind);
    }
  }
  return missing;
}

/** Says how certain it is that expected objects exist in the cluster, although the recording lacks them. */
function certaintyOf({ ref }: LinkedObject, { kind, count }: ExpectedObjects): MissingObjects['certainty'] {
  // A Service can select Pods that do not exist yet.
  if (ref.kind === 'Service' && kind === 'Pod') return 'likely';
  return shortLivedKinds.has(kind) && count === 1 ? 'unless-changed' : 'certain';
}

/** Returns the objects that must exist because of one object, such as its namespace, owner, Node and Pods. */
function expectedBy({ object, ref, links }: LinkedObject, inventory: Inventory): readonly ExpectedObjects[] {
  const { kind, namespace } = ref;
  const expected: ExpectedObjects[] = [];
  /** Adds objects of one kind to the result. Messages name only the first of them. */
  const expect = (relation: string, ...refs: readonly Ref[]): void => {
    const [first] = refs;
    if (!first) return;
    const recordedCount = refs.filter(other => inventory.has(other)).length;
    const what = formatRef(first);
    expected.push({ ...first, what, count: refs.length, recordedCount, relation: `${relation} ${what}` });
  };
  if (namespace !== undefined) expect('is in', { kind: 'Namespace', name: namespace });
  // The garbage collector deletes an object once all its owners are gone. A single owner must exist.
  const [owner, ...otherOwners] = object.metadata.ownerReferences ?? [];
  const resource = resources.get(`${owner?.apiVersion}/${owner?.kind}`);
  if (resource && owner?.name && otherOwners.length === 0)
    expect('belongs to', { kind: kindOf(resource), name: owner.name, ...(resource.namespaced && { namespace }) });
  if (kind === 'Pod' && links.node) expect('runs on', { kind: 'Node', name: links.node });
  expect('names', ...(links.found ?? []));
  const { pods = 0, selects = [] } = links;
  const podsOfObject = { kind: 'Pod', namespace, what: `Pods of ${formatRef(ref)}` };
  expected.push({
    ...podsOfObject,
    count: pods,
    recordedCount: inventory.podsOf(ref),
    relation: pods === 1 ? 'has a Pod' : `has ${pods} Pods`,
  });
  // If the EndpointSlices of a Service were recorded, they already say how many Pods it has.
  if (kind === 'Service' && selects.length > 0 && !inventory.isOwner(ref))
    expected.push({
      ...podsOfObject,
      count: 1,
      recordedCount: inventory.podsIn(namespace),
      relation: 'selects Pods',
    });
  return expected;
}

/**
 * Returns an object with its links, in a list. The list is empty if the resource is unknown. Events are left out too,
 * because they outlive the objects that they name.
 */
function withLinks(object: RawObject): readonly LinkedObject[] {
  const resource = resources.get(`${object.apiVersion}/${object.kind}`);
  if (!resource || resource.id === Event.id || typeof object.metadata?.name !== 'string') return [];
  const known = object as unknown as LinkedObject['object'];
  return [{ object: known, ref: toRef(known), links: resource.links?.(object) ?? {} }];
}

/** Calls `read`. Returns an empty list if `read` fails at a malformed object, which decoding reports as a gap later. */
function unlessMalformed<T>(read: () => readonly T[]): readonly T[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof TypeError) return [];
    throw error;
  }
}

/** Is this a Pod whose containers have all ended, and will not start again? */
const isFinished = ({ object, ref }: LinkedObject): boolean =>
  ref.kind === 'Pod' && ['Succeeded', 'Failed'].includes(object.status?.phase ?? '');

/** Knows which objects were recorded, and how many Pods each controller and namespace has. */
class Inventory {
  readonly #names = new Set<string>();
  readonly #owners = new Set<string>();
  readonly #podsByNamespace = new Map<string | undefined, number>();
  readonly #podsByController = new Map<string, number>();

  constructor(objects: readonly LinkedObject[]) {
    for (const linked of objects) {
      const { ref, links } = linked;
      this.#names.add(formatRef(ref));
      if (links.owner) this.#owners.add(formatRef(links.owner));
      if (ref.kind !== 'Pod') continue;
      addOne(this.#podsByNamespace, ref.namespace);
      if (links.owner && !isFinished(linked)) this.#addPodOf(links.owner, linked);
    }
  }

  /** Counts an unfinished Pod for its controller. A Pod of a ReplicaSet also counts for the Deployment above it. */
  #addPodOf(controller: Ref, { object }: LinkedObject): void {
    addOne(this.#podsByController, formatRef(controller));
    const deployment = deploymentAbove(controller, object);
    if (deployment) addOne(this.#podsByController, formatRef(deployment));
  }

  has(ref: Ref): boolean {
    return this.#names.has(formatRef(ref));
  }

  isOwner(ref: Ref): boolean {
    return this.#owners.has(formatRef(ref));
  }

  /** Counts the unfinished Pods of a controller. */
  podsOf(controller: Ref): number {
    return this.#podsByController.get(formatRef(controller)) ?? 0;
  }

  /** Counts all Pods of a namespace, also finished ones. */
  podsIn(namespace: string | undefined): number {
    return this.#podsByNamespace.get(namespace) ?? 0;
  }
}

function addOne<K>(counts: Map<K, number>, key: K): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
