import { toRecordedJson } from '../decoding/hidden-values.ts';
import type { Read } from '../evidence/document-table.ts';
import type { Table } from '../evidence/table.ts';
import { documentsOf, readsOf } from '../runner/plan.ts';
import type { AnyCheck } from '../sdk/check.ts';
import type { RawObject } from '../sources/raw-object.ts';
import { trim } from './trim.ts';

/**
 * Creates a fixture from the evidence of a run. The fixture has only what one check needs for its findings. All times
 * are moved to the time of fixtures. All objects become older by `age`, in milliseconds. Undefined: the check does not
 * fail on this evidence alone.
 */
export function fixtureOf(
  check: AnyCheck,
  tables: readonly Table[],
  documents: readonly Read[],
  keeps: ReadonlySet<string>,
  age = 0,
): readonly RawObject[] | undefined {
  const idsOfResources = new Set(readsOf(check).map(({ id }) => id));
  const idsOfDocuments = new Set(documentsOf(check).map(({ id }) => id));
  const hasFamily = readsOf(check).some(({ family }) => family);
  const tablesOfCheck = tables.filter(
    ({ resource }) => idsOfResources.has(resource.id) || (hasFamily && resource.custom),
  );
  const objects = tablesOfCheck
    .flatMap(table => table.objects)
    .map(object => JSON.parse(toRecordedJson(object, keeps)) as RawObject);
  const documentObjects = documents.flatMap(({ want, answered: { answer } }) =>
    answer && idsOfDocuments.has(want.document.id) ? [documentObject(want.document.id, want.key, answer, keeps)] : [],
  );
  const lastSeen = Math.max(...tablesOfCheck.map(({ at }) => at.to).filter(Number.isFinite));
  return Number.isFinite(lastSeen) ? trim(check, [...objects, ...documentObjects], lastSeen + age) : undefined;
}

const documentObject = (
  document: string,
  key: unknown,
  { status, text, json }: NonNullable<Read['answered']['answer']>,
  keeps: ReadonlySet<string>,
): RawObject => ({
  kind: 'Document',
  document,
  key,
  ...(status !== 200 && { status }),
  ...(json === undefined ? { text } : { json: JSON.parse(toRecordedJson(json, keeps)) as unknown }),
});
