import type { ReplicaSet } from 'kubefault/resources';
import { excerpt } from 'kubefault/sdk';

/** Milliseconds that the controller may need to create the ReplicaSet for a new template. */
const longestDelay = 5_000;

/**
 * The ReplicaSet that was created because a manifest was applied at this time. Undefined: the apply did not change the
 * template, or restored an earlier template.
 */
export const createdByApply = (sets: readonly ReplicaSet[], applied: string): ReplicaSet | undefined =>
  sets
    .map(set => ({ set, delay: Date.parse(set.metadata.creationTimestamp ?? '') - Date.parse(applied) }))
    .filter(({ delay }) => delay >= 0 && delay <= longestDelay)
    .toSorted((a, b) => a.delay - b.delay)[0]?.set;

export const revisionOf = ({ metadata }: ReplicaSet): string =>
  metadata.annotations?.['deployment.kubernetes.io/revision'] ?? '(unknown)';

export const imagesOf = ({ spec }: ReplicaSet): string =>
  excerpt((spec?.template?.spec?.containers ?? []).map(({ image }) => image).join(', '));
