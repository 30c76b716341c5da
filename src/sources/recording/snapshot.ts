import { failure } from '../../errors.ts';
import type { Interval } from '../../evidence/interval.ts';
import type { Source } from '../../evidence/source.ts';
import type { RawObject } from '../raw-object.ts';
import { readClusterInfoDump } from './cluster-info-dump.ts';
import { readKubectlLists } from './kubectl-lists.ts';
import { firstFile } from './kubefault-recording.ts';
import { findKubefaultRecording, openKubefaultRecording } from './kubefault-recording-reader.ts';
import { readMustGather } from './must-gather.ts';
import { openRecordingFiles } from './recording-files.ts';
import { type Recording, RecordingSource } from './recording-source.ts';
import { readScriptRecording } from './script-recording.ts';
import { readSupportBundle } from './support-bundle.ts';

export interface SnapshotOptions {
  /** A directory, a .tar, a .tar.gz, a .zip or a single file. */
  readonly path: string;
  /** When the recording ended (RFC 3339). Default: the newest time of its files. */
  readonly capturedAt?: string | undefined;
}

/**
 * Opens a recording of a cluster. The program that made the recording is detected by its files.
 *
 * @throws KubefaultError if the recording cannot be read completely
 */
export async function openSnapshot({ path, capturedAt }: SnapshotOptions): Promise<Source> {
  const files = await openRecordingFiles(path, firstFile);
  if (findKubefaultRecording(files) !== undefined) return await openKubefaultRecording(path);
  const recording =
    (await readScriptRecording(files)) ??
    (await readSupportBundle(files)) ??
    (await readClusterInfoDump(files)) ??
    (await readMustGather(files)) ??
    (await readKubectlLists(files));
  refuseTwoClusters(path, recording.objects);
  return new RecordingSource(path, recording, captureTime(path, recording, capturedAt));
}

/**
 * Controllers can replace these objects by others of the same name while a recording is made. The recording then has
 * two uids for one name.
 */
const recreatedKinds: ReadonlySet<unknown> = new Set(['Pod', 'Job', 'Event']);

/**
 * Refuses a folder with recordings of two clusters. Together they would show a cluster that does not exist. The
 * Namespace `default`, for example, has another uid in each cluster.
 *
 * @throws KubefaultError
 */
function refuseTwoClusters(path: string, objects: readonly RawObject[]): void {
  const uidsByName = new Map<string, unknown>();
  for (const { kind, apiVersion, metadata: { namespace, name, uid } = {} } of objects) {
    if (uid === undefined || recreatedKinds.has(kind)) continue;
    const key = JSON.stringify([apiVersion, kind, namespace, name]);
    if (uidsByName.has(key) && uidsByName.get(key) !== uid)
      throw failure('ERR_SNAPSHOT', {
        path,
        reason: `found recordings of two clusters or times, because ${String(kind)} ${String(name)} has two uids: give one recording at a time`,
      });
    uidsByName.set(key, uid);
  }
}

/** The clock of the cluster can be ahead of the clock of this machine by this many milliseconds. */
const clockTolerance = 300_000;

/**
 * Estimates when the cluster was recorded: after the newest time in its objects, and before the newest file was
 * written. If the newest file is older than the objects in it, its time is wrong, as in an archive without times. The
 * end is then unknown.
 *
 * @throws KubefaultError if `capturedAt` is invalid or too early
 */
function captureTime(
  path: string,
  { objects, modified }: Pick<Recording, 'objects' | 'modified'>,
  capturedAt: string | undefined,
): Interval {
  const newestInObjects = objects.reduce((latest, object) => Math.max(latest, ...timesIn(object)), 0);
  const end = capturedAt === undefined ? modified : Date.parse(capturedAt);
  if (Number.isNaN(end))
    throw failure('ERR_USAGE', {
      detail: '--captured-at takes an RFC 3339 time such as 2026-01-31T12:00:00Z',
      command: 'run',
    });
  const from = Math.min(newestInObjects, end);
  const isPlausible = newestInObjects <= end + clockTolerance;
  if (isPlausible) return { from, to: Math.max(newestInObjects, end) };
  if (capturedAt === undefined) return { from, to: Number.POSITIVE_INFINITY };
  throw failure('ERR_SNAPSHOT', {
    path,
    reason: `--captured-at is before ${new Date(newestInObjects).toISOString()}, when one of its objects was written`,
  });
}

/** Returns the times in an object that the control plane wrote, in milliseconds since the epoch. */
function timesIn(object: RawObject): readonly number[] {
  const { creationTimestamp, managedFields } = (object.metadata ?? {}) as Record<string, unknown>;
  const fields = Array.isArray(managedFields) ? (managedFields as ({ time?: unknown } | null)[]) : [];
  return [creationTimestamp, ...fields.map(field => field?.time), ...systemTimesIn(object)]
    .map(time => Date.parse(String(time)))
    .filter(time => !Number.isNaN(time));
}

/**
 * Returns the times in a Lease or an Event of the control plane. They are very new: a leader such as the scheduler
 * renews its Lease every two seconds. Other namespaces are ignored, because users can write any time there. Events of
 * kubelets are ignored, because Nodes have their own clocks.
 */
function systemTimesIn({ kind, metadata, ...object }: RawObject): readonly unknown[] {
  if (metadata?.namespace !== 'kube-system') return [];
  if (kind === 'Lease') return [(object['spec'] as { renewTime?: unknown } | null | undefined)?.renewTime];
  if (kind !== 'Event') return [];
  const { lastTimestamp, eventTime, series, source, reportingComponent } = object as Record<string, any>;
  if (source?.host || reportingComponent === 'kubelet') return [];
  return [lastTimestamp, eventTime, series?.lastObservedTime];
}
