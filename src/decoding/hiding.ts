import { isKept, throwGap } from '../evidence/gap-error.ts';
import { lastApplied } from '../resources/applied.ts';
import { type HidingGetter, segments } from '../resources/field-path.ts';
import { type AnyResource, kindOf } from '../resources/resource.ts';
import type { Gap } from '../results/gap.ts';
import { addressesInVariable } from './addresses-in-variable.ts';
import { Hidden } from './hidden-values.ts';
import { referencesInVariable } from './references-in-variable.ts';

type Json = { [field: string]: unknown };

export const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A path whose values are hidden from checks, such as `data.*` of Secrets. */
export interface HiddenPath {
  readonly path: readonly string[];
  readonly reason: 'masked' | 'dropped';
}

const hiddenPaths = new WeakMap<AnyResource, readonly HiddenPath[]>();

/** The paths that every object of a resource hides. They are computed once for each resource. */
export function hiddenPathsOf(resource: AnyResource): readonly HiddenPath[] {
  let paths = hiddenPaths.get(resource);
  if (!paths) {
    const masks = [`metadata.annotations["${lastApplied}"]`, ...(resource.masks ?? [])];
    paths = [
      ...(resource.drops ?? []).map(path => ({ path: segments(path), reason: 'dropped' as const })),
      ...masks.map(path => ({ path: segments(path), reason: 'masked' as const })),
    ];
    hiddenPaths.set(resource, paths);
  }
  return paths;
}

/** The hidden values of one object. */
export interface HiddenParts {
  /** Parts of the object with a hidden field, whose getter throws. Fields of all other parts can be read directly. */
  readonly holders: Set<object>;
  /** The object comes from a recording that marks hidden values. */
  hasMarks: boolean;
}

/** Why and in which object values are hidden, and which checks may read them anyway. */
interface Hiding {
  readonly resource: AnyResource;
  readonly reason: 'masked' | 'dropped';
  /** The name of the object, as in `keeps`: `ConfigMap kube-system/kube-proxy`. */
  readonly owner: string;
  readonly keeps: ReadonlySet<string>;
}

/**
 * Replaces the values at a path by getters that throw a `GapError`. The path can lead to many values:
 * `spec.containers[].env[].value`. The function calls itself for each object on the way.
 *
 * @param position the index of the segment that names a field of `object`
 * @param trail the path from the whole object to `object`: `spec.containers[]`
 */
export function hide(
  how: Hiding & { readonly hidden: HiddenParts },
  object: Json,
  path: readonly string[],
  position = 0,
  trail = '',
): void {
  const segment = path[position] ?? '';
  if (segment === '[]') {
    if (Array.isArray(object))
      for (const item of object) if (isObject(item)) hide(how, item, path, position + 1, `${trail}[]`);
    return;
  }
  const isLast = position + 1 >= path.length;
  for (const key of segment === '*' ? Object.keys(object) : [segment]) {
    if (!Object.hasOwn(object, key)) continue;
    const fieldPath = joinPath(trail, key);
    const field = valueOf(object, key);
    if (isLast) {
      hideField(how, object, key, field, fieldPath);
      how.hidden.holders.add(object);
    } else if (typeof field === 'object' && field !== null) hide(how, field as Json, path, position + 1, fieldPath);
  }
}

/**
 * A recording of kubefault has a mark (`Hidden`) in place of each hidden value. Replaces the marks by getters that
 * throw a `GapError`.
 */
export function hideMarked(
  how: { readonly resource: AnyResource; readonly hidden: HiddenParts },
  object: Json | unknown[],
  trail = '',
): void {
  for (const key of Object.keys(object)) {
    const field = valueOf(object, key);
    if (typeof field !== 'object' || field === null) continue;
    const fieldPath = Array.isArray(object) ? `${trail}[]` : joinPath(trail, key);
    if (field instanceof Hidden) {
      const get = getterOf({ resource: how.resource, reason: field.reason }, fieldPath);
      Object.defineProperty(object, key, { get, enumerable: true, configurable: true });
      how.hidden.holders.add(object);
    } else hideMarked(how, field as Json, fieldPath);
  }
}

/** Hides one value. If `keeps` names the value, it stays readable for the checks that declare it. */
export function hideField(how: Hiding, object: Json, key: string, value: unknown, fieldPath: string): void {
  if (fieldPath.endsWith('.env[].value')) {
    const addresses = addressesInVariable(object['name'], value);
    if (addresses.length > 0) object['addresses'] = Object.freeze(addresses);
    const references = referencesInVariable(value);
    if (references.length > 0) object['references'] = Object.freeze(references);
  }
  const throwGapHere = getterOf(how, fieldPath);
  const name = how.owner && `${how.owner} ${fieldPath}`;
  const isReadable = how.keeps.has(name) && !(value instanceof Hidden);
  const get = isReadable ? () => (isKept(name) ? value : throwGapHere()) : throwGapHere;
  Object.defineProperty(object, key, { get, enumerable: true, configurable: true });
}

/** Reads a field without calling its getter, because the getter of a hidden field throws. */
export const valueOf = (object: object, key: string): unknown => Object.getOwnPropertyDescriptor(object, key)?.value;

/** The path of a field: `data.Corefile`, or `data["config.conf"]` if the key contains a dot or a slash. */
export function joinPath(trail: string, key: string): string {
  if (/[./]/.test(key)) return `${trail}["${key}"]`;
  return trail === '' ? key : `${trail}.${key}`;
}

/** The getters that `getterOf` has created, by resource, path and reason. */
const getters = new Map<string, HidingGetter>();

/**
 * Returns a getter that throws a `GapError` for this path. All objects share one getter for each path, because a large
 * cluster has a million environment variables.
 */
function getterOf({ resource, reason }: Pick<Hiding, 'resource' | 'reason'>, path: string): HidingGetter {
  const id = `${resource.id} ${path} ${reason}`;
  let getter = getters.get(id);
  if (!getter) {
    const gap: Gap = {
      of: resource.id,
      key: path,
      reason,
      detail: `${path} of every ${kindOf(resource)} is ${reason}`,
    };
    getter = Object.assign(() => throwGap(gap), { reason });
    getters.set(id, getter);
  }
  return getter;
}
