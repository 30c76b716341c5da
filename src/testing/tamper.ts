import { decode } from '../decoding/decode.ts';
import { type DocumentAnswer, type DocumentRequest, documentGap, nameOf } from '../evidence/document-table.ts';
import type { AnyObject, Collected } from '../evidence/table.ts';
import { segments } from '../resources/field-path.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { gapReasons } from '../results/gap.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { documentIn } from '../sources/fixture.ts';
import type { RawObject } from '../sources/raw-object.ts';
import { type Conditions, examine } from './judge.ts';
import { type Path, spy } from './spy.ts';

/** Fields that identify an object. The laws never mask or remove these fields, because objects are found by them. */
const identity = new Set(['kind', 'apiVersion', 'metadata', 'metadata.name', 'metadata.namespace']);

export const namespacesOf = (objects: readonly RawObject[]): readonly string[] => [
  ...new Set(objects.flatMap(({ metadata }) => (typeof metadata?.namespace === 'string' ? metadata.namespace : []))),
];

/**
 * Returns a function that changes evidence: it replaces the list of the resource `of` by a gap. If `namespace` is set,
 * the gap hides only the objects of this namespace.
 */
export const blind =
  (of: string, reason: (typeof gapReasons)[number], namespace?: string) =>
  (collected: Collected): Collected => {
    if (collected.resource.id !== of) return collected;
    const gap = { of, reason, detail: `removed for this test (${reason})` };
    if (namespace === undefined) return { ...collected, objects: [], gap };
    if (!collected.resource.namespaced) return collected;
    const objects = collected.objects.filter(object => object.metadata.namespace !== namespace);
    return { ...collected, objects, gap, seen: new Set(objects.flatMap(object => object.metadata.namespace ?? [])) };
  };

/** Returns a function that replaces all documents of one kind by gaps. */
export const unread =
  (of: string, reason: (typeof gapReasons)[number]) =>
  (want: DocumentRequest, answered: DocumentAnswer): DocumentAnswer =>
    want.document.id === of
      ? { gap: documentGap(want, reason, `removed for this test (${reason})`), at: answered.at }
      : answered;

/**
 * Returns a function that masks one value of one object. If a check then reads the value, the check gets a gap. Other
 * masked values in `keeps` stay readable.
 */
export const mask =
  (object: RawObject, path: Path, keeps: readonly string[] = []) =>
  (collected: Collected): Collected => {
    const maskPath = path.map(part => `["${part}"]`).join('');
    const masks = [...(collected.resource.masks ?? []), maskPath];
    // `ConfigMap kube-system/coredns data.Corefile` keeps the value at the path `data.Corefile`.
    const otherKeeps = keeps.filter(kept => !segments(kept).join('.').endsWith(path.join('.')));
    const decodeMasked = (): AnyObject =>
      decode({ ...collected.resource, masks }, structuredClone(object), new Set(otherKeeps));
    return {
      ...collected,
      objects: collected.objects.map(decoded => (isDecodedFrom(object, decoded) ? decodeMasked() : decoded)),
    };
  };

const isDecodedFrom = ({ kind, metadata }: RawObject, decoded: AnyObject): boolean =>
  kind === decoded.kind &&
  metadata?.name === decoded.metadata.name &&
  metadata?.namespace === decoded.metadata.namespace;

/** A value that a check reads: the object in the fixture, and the path in this object. */
interface PathRead {
  readonly object: RawObject;
  readonly path: Path;
}

/** Finds every value that a check reads in a fixture, except the fields in `identity`. */
export function pathsRead(check: AnyCheck, objects: readonly RawObject[], conditions: Conditions): readonly PathRead[] {
  /** By the name of the object and the path, so that each path is listed once. */
  const found = new Map<string, PathRead>();
  const watchObject = (decoded: AnyObject): AnyObject =>
    spy(decoded, path => {
      if (identity.has(path.join('.'))) return;
      const object = objects.find(candidate => isDecodedFrom(candidate, decoded));
      if (object && valueAt(object, path) !== undefined)
        found.set(`${formatRef(toRef(decoded))} ${path.join('.')}`, { object, path });
    });
  const watchDocument = (want: DocumentRequest, answered: DocumentAnswer): DocumentAnswer => {
    const object = documentIn(objects, want);
    if (!object || !answered.answer?.json) return answered;
    const json = spy(answered.answer.json as AnyObject, path =>
      found.set(`${nameOf(want)} ${path.join('.')}`, { object, path: ['json', ...path] }),
    );
    return { ...answered, answer: { ...answered.answer, json } };
  };
  examine(check, objects, conditions, {
    change: collected => ({ ...collected, objects: collected.objects.map(watchObject) }),
    answer: watchDocument,
  });
  return [...found.values()];
}

/** The value at a path. Undefined: a part of the path does not exist. */
const valueAt = (object: unknown, path: Path): unknown =>
  path.reduce<unknown>((value, part) => (value as Record<string, unknown> | undefined)?.[part], object);

/** Copies an object without one value. If the value is in a list, the later elements move up. */
export function removed(object: RawObject, path: Path): RawObject {
  const copy = structuredClone(object);
  const parent = valueAt(copy, path.slice(0, -1)) as Record<string, unknown> | unknown[];
  const last = path.at(-1);
  if (Array.isArray(parent)) parent.splice(Number(last), 1);
  else delete parent[String(last)];
  return copy;
}

/** Copies an object and sets one value to null. */
export function nulled(object: RawObject, path: Path): RawObject {
  const copy = structuredClone(object);
  const parent = valueAt(copy, path.slice(0, -1)) as Record<string | number, unknown>;
  parent[path.at(-1) ?? ''] = null;
  return copy;
}

/** Prints a path without the indexes of lists: `spec.taints[].effect`. The text is then the same for every object. */
export const pathWithoutIndexes = (path: Path): string =>
  path
    .map(part => (typeof part === 'number' ? '[]' : `.${part}`))
    .join('')
    .replace(/^\./, '');
