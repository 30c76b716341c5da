import type { LabelSelector, Ref } from './resource.ts';

/**
 * Selects objects of a resource. An object has to match all fields that are set. Every field has an index, so a
 * narrow query is fast in a large cluster.
 */
export interface Where {
  readonly namespace?: string | undefined;
  /** An empty selector matches everything, as in the API. */
  readonly labels?: LabelSelector | undefined;
  /** The object that controls the wanted objects. */
  readonly owner?: Ref | undefined;
  /** The name of the Node that the wanted objects belong to. */
  readonly node?: string | undefined;
}
