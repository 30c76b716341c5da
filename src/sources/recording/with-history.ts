import type { earlier as Earlier, EarlierKey } from '../../documents/earlier.ts';
import { type DocumentAnswer, type DocumentRequest, documentGap, nameOf } from '../../evidence/document-table.ts';
import { anytime, timeless } from '../../evidence/interval.ts';
import type { Source } from '../../evidence/source.ts';
import { Table } from '../../evidence/table.ts';
import type { AnyResource } from '../../resources/resource.ts';

/**
 * Adds an earlier recording of the same cluster to a source. Checks read objects from the recording as documents of the
 * capability `history`.
 */
export function withHistory(source: Source, recording: Pick<Source, 'collect' | 'close'>): Source {
  const tables = new Map<string, Promise<Table>>();
  const tableOf = (resource: AnyResource): Promise<Table> => {
    const known = tables.get(resource.id);
    if (known) return known;
    // Checks that compare read no masked values, so the recording need not keep any.
    const table = recording.collect(resource, { keeps: new Set() }).then(collected => new Table(collected));
    tables.set(resource.id, table);
    return table;
  };
  return {
    ...source,
    collect: (resource, request) => source.collect(resource, request),
    close: async () => {
      await Promise.all([source.close(), recording.close()]);
    },
    read: async request => {
      if (request.document.capability !== 'history') return await source.read(request);
      const { of: resource } = request.document as ReturnType<typeof Earlier>;
      return earlierObject(request, await tableOf(resource));
    },
  };
}

/** Answers a request with an object as the earlier recording shows it, or with the gap that may hide the object. */
function earlierObject(request: DocumentRequest, table: Table): DocumentAnswer {
  const key = request.key as EarlierKey;
  const object = table.peek(key);
  const namespace = table.resource.namespaced ? (key.namespace ?? '') : undefined;
  const gap = object ? undefined : table.gapIn(namespace);
  if (gap) return { gap: documentGap(request, gap.reason, `${nameOf(request)}: ${gap.detail}`), at: anytime };
  const { from, to } = table.at;
  if (!Number.isFinite(from) || !Number.isFinite(to))
    return { gap: documentGap(request, 'not-recorded', `${nameOf(request)}: its recording has no time`), at: anytime };
  const json = { object, from: new Date(from).toISOString(), to: new Date(to).toISOString() };
  return { answer: { status: 200, text: '', json }, at: timeless };
}
