import { crc32 } from 'node:zlib';
import yauzl from 'yauzl';
import { failure, KubefaultError, reasonOf } from '../../errors.ts';
import type { Sink } from './tar.ts';

/**
 * Calls `open` for each file of a .zip, and reads the file if `open` returns a sink. Folders and links are skipped.
 *
 * @throws KubefaultError if the .zip is damaged, encrypted or compressed by an unsupported method
 */
export async function readZip(path: string, open: (name: string, size: number) => Sink | undefined): Promise<void> {
  const refusal = (error: unknown): Error =>
    failure('ERR_SNAPSHOT', { path, reason: `the .zip cannot be read: ${reasonOf(error)}` });
  const zip = await yauzl.openPromise(path, { autoClose: false }).catch((error: unknown) => {
    throw refusal(error);
  });
  try {
    for await (const entry of zip.eachEntry()) {
      // The highest bits are the file type of Unix.
      const isLink = entry.externalFileAttributes >>> 28 === 0o12;
      const sink = isLink || entry.fileName.endsWith('/') ? undefined : open(entry.fileName, entry.uncompressedSize);
      if (!sink) continue;
      if (entry.isEncrypted()) throw new Error(`${entry.fileName} is encrypted`);
      // yauzl checks the size of a file, but not the checksum.
      let checksum = 0;
      for await (const chunk of await zip.openReadStreamPromise(entry)) {
        checksum = crc32(chunk, checksum);
        sink.write(chunk);
      }
      if (checksum !== entry.crc32) throw new Error(`${entry.fileName} has a wrong checksum`);
      sink.end();
    }
  } catch (error) {
    throw error instanceof KubefaultError ? error : refusal(error);
  } finally {
    zip.close();
  }
}
