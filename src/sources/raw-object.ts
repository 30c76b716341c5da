import { customGroupOf } from '../resources/api-groups.ts';
import { type AnyResource, apiVersionOf, Cluster, kindOf } from '../resources/index.ts';
import type { CustomKind } from '../sdk/custom-resources/resources.ts';

/** An object before decoding. Its fields can have any type. */
export interface RawObject {
  readonly kind?: unknown;
  readonly apiVersion?: unknown;
  readonly metadata?:
    | {
        readonly name?: unknown;
        readonly namespace?: unknown;
        readonly uid?: unknown;
        readonly resourceVersion?: unknown;
        readonly creationTimestamp?: unknown;
        readonly labels?: Readonly<Record<string, unknown>>;
        readonly ownerReferences?: unknown;
      }
    | undefined;
  readonly [field: string]: unknown;
}

/** Is this an object of the resource, by kind and API version? A `Cluster` in a fixture has no API version. */
export const isOf = (resource: AnyResource, { kind, apiVersion }: RawObject): boolean =>
  kind === kindOf(resource) && (apiVersion === apiVersionOf(resource) || resource.id === Cluster.id);

/** Returns the names of the containers in these lists of a Pod. Ignores malformed fields. */
export const containerNamesOf = ({ spec }: RawObject, lists: readonly string[]): readonly unknown[] =>
  lists.flatMap(list => {
    const found = (spec as Record<string, unknown> | null | undefined)?.[list];
    return Array.isArray(found) ? (found as ({ name?: unknown } | null)[]).map(container => container?.name) : [];
  });

/** The custom kinds of these objects, each in the version of its last object. */
export function customKindsIn(objects: readonly RawObject[]): readonly CustomKind[] {
  const examples = new Map(objects.map(object => [`${String(object.apiVersion)}/${String(object.kind)}`, object]));
  return [...examples.values()].flatMap(({ apiVersion, kind, metadata }) => {
    if (typeof apiVersion !== 'string' || typeof kind !== 'string' || typeof metadata?.name !== 'string') return [];
    const group = customGroupOf(apiVersion);
    const namespaced = typeof metadata.namespace === 'string';
    return group === undefined ? [] : { group, version: apiVersion.slice(group.length + 1), kind, namespaced };
  });
}
