import type { KubefaultError } from '../../errors.ts';
import { documentGap } from '../../evidence/document-table.ts';
import { anytime } from '../../evidence/interval.ts';
import type { Source } from '../../evidence/source.ts';

/**
 * Returns a source for a cluster that could not be opened. All its evidence is a gap, with the error as the reason. So
 * a run over several clusters still has a report for this cluster.
 */
export const unreadable = (error: KubefaultError, context = error.context): Source => ({
  kind: 'live',
  target: context === undefined ? 'a cluster that could not be read' : `context ${context}, which could not be read`,
  cluster: context ?? 'unreadable',
  notes: [error.message],
  collect: resource =>
    Promise.resolve({
      resource,
      objects: [],
      gap: {
        of: resource.id,
        reason: error.code === 'ERR_UNAUTHENTICATED' ? 'unauthenticated' : 'unreachable',
        detail: error.message,
        remedy: error.hint,
      },
      at: anytime,
    }),
  read: request =>
    Promise.resolve({ gap: documentGap(request, 'unreachable', error.message, error.hint), at: anytime }),
  close: () => Promise.resolve(),
});
