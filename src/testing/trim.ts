import { formatRef } from '../resources/to-ref.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { fixtureNow } from '../sources/fixture.ts';
import type { RawObject } from '../sources/raw-object.ts';
import { type Conditions, judge } from './judge.ts';
import type { Path } from './spy.ts';
import { pathsRead } from './tamper.ts';

/**
 * Reduces recorded objects to a small fixture. Removes objects and fields that the check does not need for the same
 * findings. Undefined: the check does not fail on these objects, for example because the finding needs a second look.
 *
 * `seen` is the time of the recording, milliseconds since the epoch. All times in the objects are moved, so that `seen`
 * becomes `fixtureNow`.
 */
export function trim(
  check: AnyCheck,
  recorded: readonly RawObject[],
  seen: number,
  conditions: Conditions = {},
): readonly RawObject[] | undefined {
  const objects = recorded.map(object => withMovedTimes(object, Date.parse(fixtureNow) - seen) as RawObject);
  const outcomeOf = (some: readonly RawObject[]): string => {
    const { verdict, findings } = judge(check, some, conditions).result;
    return [verdict, ...findings.map(({ on, message }) => `${formatRef(on)} ${message}`)].join('\n');
  };
  const wanted = outcomeOf(objects);
  if (!wanted.startsWith('fail')) return undefined;
  const isEnough = (some: readonly RawObject[]): boolean => outcomeOf(some) === wanted;
  let fixture = fewest(objects, isEnough);
  for (const object of fixture) {
    // The fixture without metadata is smaller, so it is tried first.
    const smallerFixtures = [
      reduced(object, check, fixture, conditions, { keepsMetadata: false }),
      reduced(object, check, fixture, conditions, { keepsMetadata: true }),
    ].map(smaller => fixture.map(other => (other === object ? smaller : other)));
    fixture = smallerFixtures.find(isEnough) ?? fixture;
  }
  return fixture;
}

/**
 * Removes groups of items as long as the rest is enough. The first groups have half of the items, the last have one.
 */
function fewest<T>(items: readonly T[], isEnough: (some: readonly T[]) => boolean): readonly T[] {
  let rest = items;
  let size = items.length;
  do {
    size = Math.ceil(size / 2);
    for (let start = 0; start < rest.length; ) {
      const smaller = [...rest.slice(0, start), ...rest.slice(start + size)];
      // Without the group, the next items move up to `start`.
      if (isEnough(smaller)) rest = smaller;
      else start += size;
    }
  } while (size > 1);
  return rest;
}

const rarelyNeeded = ['managedFields', 'uid', 'resourceVersion', 'generation', 'generateName', 'selfLink'];

/**
 * Reduces an object to its name and the fields that the check reads. `keepsMetadata` also keeps labels and owners,
 * because findings on objects of one controller are joined.
 */
function reduced(
  object: RawObject,
  check: AnyCheck,
  all: readonly RawObject[],
  conditions: Conditions,
  { keepsMetadata }: { readonly keepsMetadata: boolean },
): RawObject {
  // A document is kept whole, as the server sent it.
  if (object.kind === 'Document') return object;
  const pathsInObject = pathsRead(check, all, conditions)
    .filter(read => read.object === object)
    .map(({ path }) => path);
  const pathsInMetadata = pathsInObject.filter(([first]) => first === 'metadata').map(path => path.slice(1));
  const { metadata = {}, ...rest } = object;
  const { name, namespace } = metadata;
  const { apiVersion, kind, ...fields } = pick(rest, [...pathsInObject, ['apiVersion'], ['kind']]) as RawObject;
  return {
    ...(apiVersion !== undefined && { apiVersion }),
    kind,
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      ...(keepsMetadata && without(metadata, rarelyNeeded)),
      ...(!keepsMetadata && pathsInMetadata.length > 0 && (pick(metadata, pathsInMetadata) as object)),
    },
    // Decoding refuses some objects without `spec`, such as a Service. An empty `spec` is enough.
    ...('spec' in rest && !('spec' in fields) && { spec: {} }),
    ...fields,
  };
}

const without = (object: object, names: readonly string[]): object =>
  Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)));

/** Copies only the fields at these paths. If no path leads into a value, the whole value is copied. */
function pick(value: unknown, paths: readonly Path[]): unknown {
  const innerPaths = paths.filter(path => path.length > 0);
  if (typeof value !== 'object' || value === null || innerPaths.length === 0) return value;
  const pickField = (key: string | number, field: unknown): unknown =>
    pick(
      field,
      innerPaths.filter(([first]) => first === key).map(path => path.slice(1)),
    );
  const firstSteps = new Set(innerPaths.map(([first]) => first));
  if (Array.isArray(value))
    return value.flatMap((item, index) => (firstSteps.has(index) ? [pickField(index, item)] : []));
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => firstSteps.has(key))
      .map(([key, field]) => [key, pickField(key, field)]),
  );
}

const timestamp = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** Copies a value, and adds this many milliseconds to every timestamp in the copy. */
function withMovedTimes(value: unknown, milliseconds: number): unknown {
  if (typeof value === 'string')
    return value.replace(timestamp, text =>
      new Date(Date.parse(text) + milliseconds).toISOString().replace('.000Z', 'Z'),
    );
  if (Array.isArray(value)) return value.map(item => withMovedTimes(item, milliseconds));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, withMovedTimes(field, milliseconds)]));
}
