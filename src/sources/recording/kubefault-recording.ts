import type { Answer } from '../../documents/document.ts';
import type { RecordedFindingTimes } from '../../evidence/finding-time.ts';
import type { Interval } from '../../evidence/interval.ts';
import type { Capability } from '../../resources/capability.ts';
import type { Gap } from '../../results/gap.ts';

/**
 * The name of the format of recordings that kubefault makes itself. Such a recording is a .tar.gz with these files:
 * 1. `firstFile`, which names the format.
 * 2. Files with one object or document a line, as JSON.
 * 3. The manifest, which describes all of them. If the manifest is missing, the recording was cut short.
 */
export const format = 'kubefault-snapshot';

/** The version of the format. It must be raised if an older kubefault could read a recording wrongly. */
export const formatVersion = 1;

export const firstFile = 'kubefault-snapshot.json';

export const manifestFile = 'manifest.json';

/**
 * An interval in JSON. null stands for an unknown bound, which is infinite in `Interval`, because JSON has no infinity.
 */
type RecordedInterval = readonly [from: number | null, to: number | null];

export interface Manifest {
  readonly version: string;
  /** The `target` and `cluster` of the Source that was recorded. */
  readonly target: string;
  readonly cluster: string;
  /** The server's time of the first answer (RFC 3339). null if the server sends no time. */
  readonly from: string | null;
  /** The server's time of the last answer. */
  readonly to: string | null;
  readonly allowed: readonly Capability[];
  /** When the run saw its findings. Absent if the run looked at the cluster only once. */
  readonly sightings?: {
    readonly began: number | null;
    readonly seen: Readonly<Record<string, { readonly first: RecordedInterval; readonly looks: number }>>;
  };
  readonly resources: readonly {
    readonly id: string;
    readonly count: number;
    /** Set for a custom kind that the run has found in the cluster. */
    readonly custom?: { readonly plural: string; readonly namespaced: boolean };
    readonly gap?: Gap;
    /** If there is a gap: the namespaces that are complete. */
    readonly seen: readonly string[];
    readonly at: RecordedInterval;
  }[];
  /** The answers are in the files below `documents/`. */
  readonly documents: readonly {
    readonly document: string;
    readonly name: string;
    readonly gap?: Gap;
    readonly at: RecordedInterval;
  }[];
  readonly files: readonly ManifestFile[];
}

export interface ManifestFile {
  readonly name: string;
  /** Absent for files of documents. */
  readonly resource?: string;
  readonly bytes: number;
  readonly sha256: string;
}

/** One line of a file below `documents/`. */
export interface DocumentLine extends Answer {
  readonly document: string;
  readonly name: string;
}

export const toRecordedInterval = ({ from, to }: Interval): RecordedInterval => [
  Number.isFinite(from) ? from : null,
  Number.isFinite(to) ? to : null,
];

export const fromRecordedInterval = ([from, to]: RecordedInterval): Interval => ({
  from: from ?? Number.NEGATIVE_INFINITY,
  to: to ?? Number.POSITIVE_INFINITY,
});

/** Converts the times of findings to the form in the manifest. `fromManifestSightings` converts them back. */
export const toManifestSightings = ({ began, seen }: RecordedFindingTimes): NonNullable<Manifest['sightings']> => ({
  began: Number.isFinite(began) ? began : null,
  seen: Object.fromEntries(
    Object.entries(seen).map(([id, { first, looks }]) => [id, { first: toRecordedInterval(first), looks }]),
  ),
});

export const fromManifestSightings = ({ began, seen }: NonNullable<Manifest['sightings']>): RecordedFindingTimes => ({
  began: began ?? Number.NEGATIVE_INFINITY,
  seen: Object.fromEntries(
    Object.entries(seen).map(([id, { first, looks }]) => [id, { first: fromRecordedInterval(first), looks }]),
  ),
});
