import { createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Source } from '../evidence/source.ts';
import type { Evidence } from '../runner/collect.ts';
import type { Plan } from '../runner/plan.ts';
import { completeForRecording } from '../runner/recording-content.ts';
import { version } from '../version.ts';

/**
 * Opens a recording of any kind. The path `-` is standard input. The code for this is loaded on demand.
 *
 * @throws KubefaultError if the recording cannot be read completely.
 */
export async function openRecording(path: string, capturedAt?: string): Promise<Source> {
  const { openSnapshot } = await import('../sources/recording/snapshot.ts');
  if (path !== '-') return await openSnapshot({ path, capturedAt });
  // A recording is read several times, so standard input becomes a file.
  const folder = await mkdtemp(join(tmpdir(), 'kubefault-'));
  try {
    const file = join(folder, 'standard-input');
    await pipeline(process.stdin, createWriteStream(file, { mode: 0o600 }));
    const source = await openSnapshot({ path: file, capturedAt });
    return {
      ...source,
      target: 'recording from standard input',
      collect: (resource, request) => source.collect(resource, request),
      read: request => source.read(request),
      close: async () => {
        await source.close();
        await rm(folder, { recursive: true, force: true });
      },
    };
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  }
}

interface FinishedRun {
  readonly evidence: Evidence;
  readonly planned: Plan;
  readonly source: Source;
}

/**
 * Records the evidence of a finished run. A recording contains more evidence than the run needed, so the rest is read
 * first.
 *
 * @throws KubefaultError if the file cannot be written.
 */
export async function writeRecording(path: string, { evidence, planned, source }: FinishedRun): Promise<void> {
  const { writeKubefaultRecording } = await import('../sources/recording/kubefault-recording-writer.ts');
  await completeForRecording(evidence, planned);
  await writeKubefaultRecording(path, {
    version,
    target: source.target,
    cluster: source.cluster,
    allowed: [...planned.allowed],
    tables: evidence.tables,
    documents: evidence.documents.all(),
    sightings: evidence.findingTimes?.recorded(),
    keeps: planned.keeps,
  });
}
