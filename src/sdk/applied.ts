import type { Command } from './commands.ts';
import { jsonPatch } from './repairs.ts';

/**
 * The spec of the last `kubectl apply`, without the defaults of the API server. Undefined: the object was not applied, or
 * its kind does not keep the last applied configuration.
 */
export const appliedSpecOf = <T extends { readonly spec?: unknown }>(object: T): T['spec'] | undefined =>
  (object as { readonly applied?: Pick<T, 'spec'> }).applied?.spec;

/** Replaces the whole spec of an object, such as by its last applied configuration. */
export const writeBack = (object: Parameters<typeof jsonPatch>[0], spec: object): Command =>
  jsonPatch(object, { op: 'replace', path: ['spec'], value: spec });
