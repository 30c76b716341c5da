import type { AnyObject } from '../evidence/table.ts';
import { redact } from '../redaction/redact.ts';
import { redactArguments } from '../redaction/redact-arguments.ts';
import { type AnyResource, apiVersionOf, kindOf, type ManagedField } from '../resources/index.ts';
import { Malformed } from '../resources/malformed.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import { Hidden } from './hidden-values.ts';
import { type HiddenParts, hiddenPathsOf, hide, hideMarked, isObject, valueOf } from './hiding.ts';
import { common, emptyMap, maps, type Redaction, redactionBelow, safeText } from './member-rules.ts';
import { withOnlyFields } from './only-fields.ts';

/** The most levels of an object. Deeper objects are refused, because they would overflow the stack. */
const deepest = 200;

type Json = { [field: string]: unknown };

/** Parts that several objects of a run have in common, by their text. */
export type Pool = Map<string, object>;

/**
 * Turns a parsed object into the object that checks see. Removes nulls and credentials, and sets `kind` and
 * `apiVersion`. Reading a hidden value of the result throws a `GapError`. Changes `raw` itself, and freezes it.
 *
 * @param keeps hidden values that selected checks may read, such as `ConfigMap kube-system/coredns data.Corefile`
 * @param pool saves memory: objects with the same pool share equal parts, such as labels
 * @throws Malformed if the value is not an object of this resource.
 */
export function decode(resource: AnyResource, raw: unknown, keeps: ReadonlySet<string> = new Set(), pool?: Pool): any {
  const { item: whole } = validated(resource, raw);
  const item = resource.only ? withOnlyFields(whole, resource.only(whole)) : whole;
  const metadata = item['metadata'] as Json;
  item['kind'] = kindOf(resource);
  item['apiVersion'] = apiVersionOf(resource);
  if (Array.isArray(metadata['managedFields']))
    metadata['managedFields'] = metadata['managedFields'].flatMap(entry => reducedManagedField(entry) ?? []);
  const owner = formatRef(toRef(item as unknown as AnyObject));
  const hidden: HiddenParts = { holders: new Set(), hasMarks: false };
  if (resource.describe) Object.assign(item, resource.describe(item));
  const object = tidy(item, 0, '', 'by-key', hidden) as Json;
  for (const { path, reason } of hiddenPathsOf(resource))
    hide({ resource, owner, keeps, reason, hidden }, object, path);
  if (hidden.hasMarks) hideMarked({ resource, hidden }, object);
  return freeze(object, hidden.holders, pool);
}

/**
 * Returns the value and its metadata.
 *
 * @throws Malformed if the value cannot be an object of this resource, for example because it has no name.
 */
export function validated(resource: AnyResource, item: unknown): { readonly item: Json; readonly metadata: Json } {
  if (!isObject(item)) throw new Malformed('an item is not an object');
  const metadata = item['metadata'];
  if (!isObject(metadata) || typeof metadata['name'] !== 'string' || metadata['name'] === '')
    throw new Malformed('an item has no metadata.name');
  if (resource.namespaced && typeof metadata['namespace'] !== 'string')
    throw new Malformed(`${kindOf(resource)} ${metadata['name']} has no metadata.namespace`);
  if (item['kind'] !== undefined && item['kind'] !== kindOf(resource))
    throw new Malformed(`expected ${kindOf(resource)}, found ${String(item['kind'])} ${metadata['name']}`);
  for (const field of resource.requires ?? [])
    if (!isObject(item[field])) throw new Malformed(`${kindOf(resource)} ${metadata['name']} has no ${field}`);
  return { item, metadata };
}

/**
 * Replaces the large field `fieldsV1` of a managed field by the names of its top-level fields:
 * `{ 'f:spec': { ... } }` becomes `owns: ['spec']`.
 */
function reducedManagedField(entry: unknown): ManagedField | undefined {
  if (!isObject(entry)) return undefined;
  const { manager, operation, subresource, time, fieldsV1 } = entry as Record<string, any>;
  // A recording of kubefault has `owns` in place of `fieldsV1`.
  if (Array.isArray(entry['owns'])) return entry as unknown as ManagedField;
  const owns = Object.keys(fieldsV1 ?? {}).map(key => key.replace(/^f:/, ''));
  return { manager, operation, subresource, time, owns };
}

/**
 * Removes nulls, which mean the same as absent fields in the API. Removes credentials from every string. Changes the
 * value itself, and returns it or its replacement.
 *
 * @param depth how many objects and lists are around the value
 * @param key the key of the value. An item of a list has the key of the list
 * @param hidden notes whether the value has a `Hidden`, the mark for a hidden value of a recording
 * @throws Malformed if the value is nested too deep.
 */
export function tidy(
  value: unknown,
  depth = 0,
  key = '',
  redaction: Redaction = 'by-key',
  hidden?: HiddenParts,
): unknown {
  if (typeof value === 'string') return redact(value);
  if (typeof value !== 'object' || value === null) return value;
  // `hideMarked` replaces this mark later.
  if (value instanceof Hidden) {
    if (hidden) hidden.hasMarks = true;
    return value;
  }
  if (depth > deepest) throw new Malformed(`an object is nested more than ${deepest} levels deep`);
  return Array.isArray(value)
    ? tidyList(value, depth, key, redaction, hidden)
    : tidyObject(value as Json, depth, redaction, hidden);
}

/** Removes nulls and credentials from the fields of an object. */
function tidyObject(object: Json, depth: number, redaction: Redaction, hidden: HiddenParts | undefined): Json {
  let hasNulls = false;
  for (const key of Object.keys(object)) {
    const field = object[key];
    if (typeof field === 'string') {
      const safe = safeText(object, key, field, redaction);
      if (safe !== field) object[key] = safe;
    } else if (field === null || field === undefined) hasNulls = true;
    else if (typeof field === 'object') {
      const isMap = maps.has(key) && isObject(field);
      const tidied = tidy(field, depth + 1, key, redactionBelow(key, isMap, redaction), hidden);
      object[key] = isMap ? Object.assign(emptyMap(), tidied) : tidied;
    }
  }
  return hasNulls ? withoutNulls(object) : object;
}

/** Copies an object without its nulls. After `delete`, an object would take three times the memory. */
const withoutNulls = (object: Json): Json =>
  Object.fromEntries(Object.entries(object).filter(([, field]) => field !== null && field !== undefined));

/** Removes nulls and credentials from the items of a list. `key` is the key of the list. */
function tidyList(
  list: unknown[],
  depth: number,
  key: string,
  redaction: Redaction,
  hidden: HiddenParts | undefined,
): unknown[] {
  const areArguments = redaction !== 'none' && (key === 'args' || key === 'command');
  const items = areArguments ? redactArguments(list) : list;
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (typeof item !== 'string') items[i] = tidy(item, depth + 1, key, redaction, hidden);
    else if (!areArguments) items[i] = safeText({}, key, item, redaction);
  }
  return items.includes(null) ? items.filter(item => item !== null) : items;
}

/** Freezes the object with all its parts. Replaces parts that are already in the pool by the parts of the pool. */
export function freeze(object: Json, holders: ReadonlySet<object> = new Set(), pool?: Pool): Json {
  const isHolder = holders.has(object);
  for (const key of Object.keys(object)) {
    const value = isHolder ? valueOf(object, key) : object[key];
    if (typeof value !== 'object' || value === null || Object.isFrozen(value)) continue;
    const frozen = freeze(value as Json, holders, pool);
    if (pool && common.has(key)) object[key] = shared(frozen, pool);
  }
  return Object.freeze(object);
}

/** Returns the part of the pool that is equal to `value`. If there is none, adds `value` to the pool. */
export function shared(value: Json, pool: Pool): object {
  let key: string;
  try {
    // JSON does not show whether an object has a prototype. Maps such as labels have none.
    key = `${Object.getPrototypeOf(value) === null ? 'map' : 'object'} ${JSON.stringify(value)}`;
  } catch {
    // The part has a hidden field, which JSON.stringify cannot read. Such a part is not shared.
    return value;
  }
  const known = pool.get(key);
  if (!known) pool.set(key, value);
  return known ?? value;
}
