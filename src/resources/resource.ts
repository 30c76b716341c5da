import type { Capability } from './capability.ts';
import type { Taint, Toleration } from './taints.ts';

/**
 * The name of an object. `kind` is the API kind, such as `Pod`. Objects without a namespace, such as Nodes, have no
 * `namespace`.
 */
export interface Ref {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
  /** The API group of a custom object. Several groups can have a kind of the same name. */
  readonly group?: string | undefined;
}

export type Labels = Readonly<Record<string, string>>;

/** A label selector of the API. An object has to match both fields. An empty selector matches everything. */
export interface LabelSelector {
  readonly matchLabels?: Labels | undefined;
  readonly matchExpressions?:
    | readonly {
        readonly key: string;
        readonly operator: string;
        readonly values?: readonly string[] | undefined;
      }[]
    | undefined;
}

/** How an object is connected to other objects. The search for causes uses these connections. */
export interface Links {
  /** The object that controls this object. */
  readonly owner?: Ref | undefined;
  /** The name of the Node that the object belongs to. */
  readonly node?: string | undefined;
  /** Objects that this object names. They may not exist. */
  readonly references?: readonly Ref[];
  /**
   * Objects that must exist, because this object says so. Examples are the volume of a bound claim and the Pods in an
   * EndpointSlice. If such objects are missing in a recording, the recording is incomplete.
   */
  readonly found?: readonly Ref[];
  /** The number of Pods that this object has, according to its status. */
  readonly pods?: number | undefined;
  /**
   * The labels of the Pods that this object creates. A selector that matches these labels counts as selecting this
   * object too.
   */
  readonly makes?: Labels | undefined;
  /** The selectors by which this object finds other objects. */
  readonly selects?: readonly {
    readonly kind: string;
    readonly namespace?: string;
    readonly labels: LabelSelector;
  }[];
  /** Taints that reserve a Node for some Pods. Taints that follow from the condition of the Node are left out. */
  readonly reservedBy?: readonly Taint[];
  /** The taints that a Pod tolerates. */
  readonly tolerates?: readonly Toleration[];
}

/** An API resource, built-in or custom. A check imports the resource as a value, so no registration is needed. */
export interface Resource<Id extends string, T> {
  /** The API version and the kind: `v1/Pod`, `apps/v1/Deployment`, `cert-manager.io/v1/Certificate`. */
  readonly id: Id;
  /** The name in URLs: `pods`. */
  readonly plural: string;
  readonly namespaced: boolean;
  /** What a run must be allowed to do to list the objects. Undefined: `api`. */
  readonly capability?: Capability;
  /**
   * True for a custom resource. If a custom resource is not installed, its list is empty. If the server does not serve
   * a built-in resource, the list is a gap.
   */
  readonly custom?: boolean;
  /**
   * True if every cluster has such objects in several namespaces. Services are an example: default/kubernetes and
   * kube-system/kube-dns. A recording that shows them in only one namespace does not cover all namespaces.
   */
  readonly everywhere?: boolean;
  /** Top-level fields that the server always sends. An object without one of these fields is malformed, not empty. */
  readonly requires?: readonly string[];
  /**
   * True if the server always sends a status, even an empty status. If the status is missing, a program has removed it,
   * and the status is a gap.
   */
  readonly hasStatus?: boolean;
  /**
   * Paths that are dropped while decoding, such as `status.images`. A check that reads a dropped path gets a gap, never
   * `undefined`.
   */
  readonly drops?: readonly string[];
  /**
   * Paths whose values are hidden: `data.*`, `spec.containers[].env[].value`. A check can read a hidden value only if
   * it names the value under `keeps`.
   */
  readonly masks?: readonly string[];
  /**
   * Returns fields to add to an object, from values that are hidden afterwards. `object` is the answer of the server. In
   * a recording, the values are hidden already, and the added fields are there.
   */
  readonly describe?: (object: Readonly<Record<string, unknown>>) => Readonly<Record<string, unknown>>;
  /** Returns the paths of the only fields to keep beside the metadata. All other fields are dropped, as by `drops`. */
  readonly only?: (object: unknown) => readonly (readonly string[])[];
  /** Set if the resource stands for many custom kinds. The runner finds these kinds in the cluster. */
  readonly family?: 'all' | 'with-sheet';
  /** Finds the connections of an object to other objects. */
  readonly links?: (object: T) => Links;
  /** Never set. Carries the type of the objects for the compiler. */
  readonly __type?: T;
}

export type AnyResource = Resource<string, any>;

/**
 * Declares a resource: `defineResource<Certificate>()({ id: 'cert-manager.io/v1/Certificate', ... })`. The first call
 * sets the type of the objects. The second call lets the compiler infer the id as a literal.
 */
export const defineResource =
  <T>() =>
  <const Id extends string>(resource: Omit<Resource<Id, T>, '__type'>): Resource<Id, T> =>
    resource;

/** The kind of a resource: `Pod` for `v1/Pod`. */
export const kindOf = (resource: Pick<AnyResource, 'id'>): string =>
  resource.id.slice(resource.id.lastIndexOf('/') + 1);

/** The API version of a resource: `apps/v1` for `apps/v1/Deployment`. */
export const apiVersionOf = (resource: Pick<AnyResource, 'id'>): string =>
  resource.id.slice(0, resource.id.lastIndexOf('/'));

/** The API group of a resource: `apps` for `apps/v1/Deployment`. The core group is `''`, as for `v1/Pod`. */
export const groupOf = (resource: Pick<AnyResource, 'id'>): string =>
  apiVersionOf(resource).split('/').slice(0, -1).join('/');

/** Is the value a resource? The modules of resources also export functions. */
export const isResource = (value: unknown): value is AnyResource =>
  typeof value === 'object' && value !== null && 'plural' in value && 'namespaced' in value;
