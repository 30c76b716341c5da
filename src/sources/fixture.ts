import { decode } from '../decoding/decode.ts';
import { toDocumentAnswer } from '../decoding/to-document-answer.ts';
import { type DocumentAnswer, type DocumentRequest, notRecorded } from '../evidence/document-table.ts';
import type { Source } from '../evidence/source.ts';
import type { AnyObject, Collected } from '../evidence/table.ts';
import { type AnyResource, Cluster } from '../resources/index.ts';
import { customKindsIn, isOf, type RawObject } from './raw-object.ts';

/** The present time in every fixture. */
export const fixtureNow = '2026-01-01T12:00:00Z';

/**
 * Turns objects into a complete cluster: other objects do not exist. An object of kind `Cluster` sets the version.
 * Default: v1.34.0. The objects are not changed.
 */
export const fixture = (objects: readonly RawObject[]): Source => ({
  kind: 'fixture',
  target: 'a fixture',
  cluster: 'fixture',
  notes: [],
  customKinds: () => Promise.resolve(customKindsIn(objects)),
  collect: (resource, { keeps }) => Promise.resolve(collectFixture(objects, resource, keeps)),
  read: request => Promise.resolve(readFixture(objects, request)),
  close: () => Promise.resolve(),
});

/** Like `collect` of a fixture, but synchronous. */
export function collectFixture(
  objects: readonly RawObject[],
  resource: AnyResource,
  keeps: ReadonlySet<string>,
): Collected {
  const now = Date.parse(fixtureNow);
  const given = objects.filter(object => isOf(resource, object));
  const needsDefault = resource.id === Cluster.id && given.length === 0;
  const rawObjects = needsDefault ? [defaultCluster] : given;
  return {
    resource,
    objects: rawObjects.map(object => decoded(object, resource, keeps)),
    at: { from: now, to: now },
  };
}

/**
 * Decoded objects, by resource and by `keeps`. The laws of checks examine the same fixture thousands of times, and
 * decoding is slow.
 */
const cache = new WeakMap<RawObject, Map<AnyResource, Map<string, AnyObject>>>();

/** Decodes an object, or returns the result of an earlier call. */
function decoded(object: RawObject, resource: AnyResource, keeps: ReadonlySet<string>): AnyObject {
  const byResource = cache.get(object) ?? new Map<AnyResource, Map<string, AnyObject>>();
  const byKeeps = byResource.get(resource) ?? new Map<string, AnyObject>();
  const key = [...keeps].join('\n');
  const known = byKeeps.get(key) ?? decode(resource, structuredClone(object), keeps);
  cache.set(object, byResource.set(resource, byKeeps.set(key, known)));
  return known;
}

/**
 * Like `read` of a fixture, but synchronous. A document is an object of kind `Document` with the fields `document`
 * (the id), `key`, and `text` or `json`. `status` is the HTTP status of the answer. Default: 200.
 */
export function readFixture(objects: readonly RawObject[], request: DocumentRequest): DocumentAnswer {
  const now = Date.parse(fixtureNow);
  const found = documentIn(objects, request);
  if (!found) return notRecorded(request);
  const { status = 200, text, json } = found as { status?: number; text?: string; json?: unknown };
  return toDocumentAnswer(request, { status, text: text ?? JSON.stringify(json ?? null) }, { from: now, to: now });
}

/** Finds the object of kind `Document` that answers a request. */
export const documentIn = (
  objects: readonly RawObject[],
  { document, key: requested }: DocumentRequest,
): RawObject | undefined =>
  objects.find(
    ({ kind, document: id, key }) =>
      kind === 'Document' && id === document.id && document.name(key) === document.name(requested),
  );

const defaultCluster = { kind: 'Cluster', metadata: { name: 'cluster' }, version: 'v1.34.0' };
