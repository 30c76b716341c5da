import { isUtf8 } from 'node:buffer';
import { gunzipSync } from 'node:zlib';
import { reasonOf } from '../errors.ts';
import { BrokenFile } from './broken-file.ts';

const gibibyte = 1024 ** 3;

/** The largest unpacked recording, in bytes. The lists of a cluster with 150,000 Pods have half of this size. */
const largestRecording = 8 * gibibyte;

/** The largest file in memory, in bytes. In a larger buffer, Node searches a hundred times slower. */
export const largestFile = 2 * gibibyte - 1;

/** Lists of Kubernetes unpack to thirty times their size. A larger ratio than this one indicates a zip bomb. */
const largestRatio = 200;

/** The largest size, in bytes, to which an archive of `packed` bytes may unpack. 512 MiB are always allowed. */
const unpackedLimit = (packed: number): number =>
  Math.min(largestRecording, Math.max(gibibyte / 2, packed * largestRatio));

/**
 * Returns the reason why unpacked content of this size is refused. Undefined: the size is allowed.
 *
 * @param packed the size of the archive. Default: the content was not packed
 */
export function sizeProblem(bytes: number, packed = bytes): string | undefined {
  if (bytes <= unpackedLimit(packed)) return undefined;
  return bytes > largestRecording
    ? `the recording contains more than ${largestRecording / gibibyte} GiB: give a folder with only the lists`
    : `the archive unpacks to more than ${largestRatio} times its size, which is too much for a recording`;
}

/** Decodes a text file that people write, such as a configuration. Without valid UTF-8, Windows-1252 is assumed. */
export function readText(bytes: Buffer): string {
  const unpacked = unpack(bytes);
  return isUtf8(unpacked) ? unpacked.toString('utf8') : new TextDecoder('windows-1252').decode(unpacked);
}

/**
 * Converts a file to UTF-8 without a byte-order mark. The file can be compressed by gzip. It can be in UTF-16, because
 * Windows PowerShell 5 saves output of kubectl in UTF-16.
 *
 * @throws BrokenFile if the file cannot be unpacked.
 */
export function unpack(bytes: Buffer): Buffer {
  const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
  const unpacked = isGzip ? gunzip(bytes) : bytes;
  const encoding = encodingOf(unpacked);
  if (encoding !== 'utf-8') return toUtf8(unpacked, encoding);
  const hasByteOrderMark = unpacked[0] === 0xef && unpacked[1] === 0xbb && unpacked[2] === 0xbf;
  return hasByteOrderMark ? unpacked.subarray(3) : unpacked;
}

function gunzip(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: Math.min(unpackedLimit(bytes.length), largestFile) });
  } catch (error) {
    throw new BrokenFile(`the archive cannot be unpacked: ${reasonOf(error)}`, { line: 1, column: 1 });
  }
}

/**
 * Detects the encoding by the first two bytes. YAML and JSON begin with an ASCII character, such as `{`. In UTF-16,
 * this character has a zero byte beside it, or a byte-order mark before it (YAML 1.2.2, section 5.2).
 */
function encodingOf([first, second]: Buffer): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return 'utf-16be';
  return 'utf-8';
}

/** Converts a file in parts of 1 MiB, because a string cannot be as long as a file. */
function toUtf8(bytes: Buffer, encoding: 'utf-16le' | 'utf-16be'): Buffer {
  const decoder = new TextDecoder(encoding);
  const parts: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += 1024 ** 2)
    parts.push(Buffer.from(decoder.decode(bytes.subarray(at, at + 1024 ** 2), { stream: true })));
  parts.push(Buffer.from(decoder.decode()));
  return Buffer.concat(parts);
}
