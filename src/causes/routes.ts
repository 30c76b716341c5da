import type { Ref } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import type { Relation } from '../results/cause.ts';
import { type ClusterObjects, type FindingPlace, placeOfAll } from './place.ts';

/** The checks that can explain the findings of a check. The value says how the two objects must be related. */
export type CausedBy = Readonly<Record<string, Relation | readonly Relation[]>>;

/**
 * A way from the findings of one check (the effects) to the findings of another check (the possible causes).
 *
 * Example: a Node is not Ready, so a Pod is not Ready, so a Service has no endpoint. If Pods could not be read, there
 * is not a finding on the Pod. A route still leads from the Service to the Node, and the check of Pods is in `via`.
 */
export interface Route {
  /** The check whose findings can be the cause. */
  readonly to: string;
  /** The incomplete checks on the way, from the effect to the cause. */
  readonly via: readonly string[];
  /** For each check of `via`, the relation between the objects of its findings and the objects before them. */
  readonly relationsToVia: readonly Relation[];
  /** The relation of the last step, which leads to the objects of the cause. */
  readonly lastRelation: Relation;
}

/** The most incomplete checks on a route. A longer route is too uncertain to help a reader. */
const maxIncomplete = 3;

/**
 * Finds all routes from the findings of a check to findings that can explain them. A route goes past another check only
 * if that check did not see everything.
 */
export function routesFrom(
  check: string,
  causedBy: (check: string) => CausedBy | undefined,
  hasFindings: (check: string) => boolean,
  sawEverything: (check: string) => boolean,
): readonly Route[] {
  const routes: Route[] = [];
  const walk = (from: string, relationsToVia: readonly Relation[], via: readonly string[]): void => {
    for (const [to, declared] of Object.entries(causedBy(from) ?? {}))
      for (const lastRelation of [declared].flat()) {
        if (hasFindings(to)) routes.push({ to, via, relationsToVia, lastRelation });
        // A route passes each check only once.
        const isNew = to !== check && !via.includes(to);
        if (!sawEverything(to) && isNew && via.length < maxIncomplete)
          walk(to, [...relationsToVia, lastRelation], [...via, to]);
      }
  };
  walk(check, [], []);
  return routes;
}

/**
 * Follows a route from the effect, over the findings that the checks of `via` may have missed. Returns the place from
 * which `lastRelation` leads to the cause. If `via` is empty, this is the place of the effect.
 */
export function placeAtEndOf({ relationsToVia }: Route, effect: FindingPlace, objects: ClusterObjects): FindingPlace {
  let place = effect;
  for (const relation of relationsToVia) place = placeOfCause(place, relation, objects);
  return place;
}

/** A place without objects, for a missed finding that could be anywhere in the cluster. */
const nowhere: FindingPlace = { objects: new Set(), owners: new Set(), nodes: new Set() };

/**
 * The place of a missed finding that would explain a finding at `from`. The place has all objects that have this
 * relation to `from`, because any of them could have the missed finding.
 */
function placeOfCause(from: FindingPlace, relation: Relation, objects: ClusterObjects): FindingPlace {
  const { owners, nodes, namespace } = from;
  switch (relation) {
    case 'same-object':
    case 'same-pod':
      return { ...from, related: undefined };
    case 'owner': {
      const owned = placeOfAll(allOwnedBy(from.objects, objects), objects);
      return {
        objects: new Set([...from.objects, ...owners, ...owned.objects]),
        owners,
        nodes: new Set([...nodes, ...owned.nodes]),
        namespace,
      };
    }
    case 'part':
      return { ...placeOfAll(allOwnedBy(from.objects, objects), objects), namespace };
    case 'same-node':
      return placeOfAll(
        [...nodes].map(name => ({ kind: 'Node', name })),
        objects,
      );
    case 'related':
      return placeOfAll(from.related ?? [], objects);
    case 'selector':
      return { ...placeOfAll((from.selects ?? []).flatMap(objects.selectedBy), objects), namespace };
    case 'predecessor':
    case 'same-namespace':
      return { ...nowhere, namespace };
    case 'reference':
      return { ...nowhere, objects: from.references ?? new Set(), namespace };
    case 'cluster-wide':
      return nowhere;
  }
}

/** The objects of these owners, and the objects of those objects: the ReplicaSets of a Deployment and their Pods. */
function allOwnedBy(owners: Iterable<string>, { ownedBy }: ClusterObjects): readonly Ref[] {
  const all = new Map<string, Ref>();
  const addOwnedBy = (owner: string): void => {
    for (const ref of ownedBy(owner)) {
      const name = formatRef(ref);
      if (all.has(name)) continue;
      all.set(name, ref);
      addOwnedBy(name);
    }
  };
  for (const owner of owners) addOwnedBy(owner);
  return [...all.values()];
}
