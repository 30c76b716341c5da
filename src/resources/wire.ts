/**
 * An API type as the API server sends it. This type differs from the types of the client library:
 * - Times are RFC 3339 strings.
 * - Every field can be missing.
 * - Nulls are dropped while decoding.
 * - Names are those of the API: `continue`, not `_continue`.
 */
export type Wire<T> = T extends Date
  ? string
  : T extends readonly (infer U)[]
    ? readonly Wire<U>[]
    : string extends keyof T
      ? Readonly<Record<string, Wire<T[keyof T]>>>
      : T extends object
        ? { readonly [K in keyof T as K extends `_${infer Name}` ? Name : K]?: Wire<T[K]> | undefined }
        : T;

/**
 * The part of an entry of `metadata.managedFields` that decoding keeps. It says who last wrote a part of the object,
 * and when.
 */
export interface ManagedField {
  readonly manager?: string | undefined;
  readonly operation?: string | undefined;
  readonly subresource?: string | undefined;
  /** RFC 3339. */
  readonly time?: string | undefined;
  /** The top-level fields of which the manager owns a part: `metadata`, `spec`, `status`, `data`. */
  readonly owns: readonly string[];
}

/** The metadata that every decoded object has. */
export interface Metadata {
  readonly name: string;
  readonly namespace?: string | undefined;
  readonly generateName?: string | undefined;
  readonly uid?: string | undefined;
  /** Grows with each change of the object. On etcd, the revision of the whole store after the change. */
  readonly resourceVersion?: string | undefined;
  readonly generation?: number | undefined;
  readonly creationTimestamp?: string | undefined;
  readonly deletionTimestamp?: string | undefined;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly ownerReferences?: readonly OwnerReference[] | undefined;
  readonly finalizers?: readonly string[] | undefined;
  readonly managedFields?: readonly ManagedField[] | undefined;
}

/** A reference to an owner of an object. The owner with `controller: true` controls the object. */
export interface OwnerReference {
  readonly apiVersion?: string | undefined;
  readonly kind?: string | undefined;
  readonly name?: string | undefined;
  readonly uid?: string | undefined;
  readonly controller?: boolean | undefined;
}

/** An object of an API type. `kind` is a literal, so the compiler can distinguish the subjects of a check. */
export type KubeObject<Kind extends string, T> = Omit<Wire<T>, 'kind' | 'apiVersion' | 'metadata'> & {
  readonly kind: Kind;
  readonly apiVersion: string;
  readonly metadata: Metadata;
};
