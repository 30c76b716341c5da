import { type AnyResource, apiVersionOf, Cluster, kindOf } from '../resources/index.ts';

/** An object before decoding. Its fields can have any type. */
export interface RawObject {
  readonly kind?: unknown;
  readonly apiVersion?: unknown;
  readonly metadata?:
    | {
        readonly name?: unknown;
        readonly namespace?: unknown;
        readonly uid?: unknown;
        readonly labels?: Readonly<Record<string, unknown>>;
        readonly ownerReferences?: unknown;
      }
    | undefined;
  readonly [field: string]: unknown;
}

/** Is this an object of the resource, by kind and API version? A `Cluster` in a fixture has no API version. */
export const isOf = (resource: AnyResource, { kind, apiVersion }: RawObject): boolean =>
  kind === kindOf(resource) && (apiVersion === apiVersionOf(resource) || resource.id === Cluster.id);
