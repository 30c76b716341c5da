import { Malformed } from '../resources/malformed.ts';
import { ProtobufReader } from './protobuf-reader.ts';
import type { Page } from './read-page.ts';

/** An API server begins each answer in protobuf with these bytes. */
const magic = Buffer.from('k8s\0');

export const isProtobuf = (answer: Buffer): boolean => answer.subarray(0, magic.length).equals(magic);

const [tagOfMetadata, tagOfItem] = [0x0a, 0x12];

/**
 * Reads a page of a list up to its first item. The answer is an envelope with the kind and the list.
 * https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding
 *
 * @throws Malformed
 */
export function readProtobufPage(answer: Buffer): Page {
  const reader = new ProtobufReader(answer, magic.length);
  let kind: unknown;
  let list = answer.subarray(0, 0);
  while (reader.at < answer.length) {
    const number = reader.varint() >> 3;
    const end = reader.end();
    if (number === 1) {
      const [, , text] = reader.smallMessage(end);
      kind = String(text);
    }
    if (number === 2) list = answer.subarray(reader.at, end);
    reader.at = end;
  }
  const inList = new ProtobufReader(list);
  if (list[0] !== tagOfMetadata) throw new Malformed('invalid protobuf: the list has no metadata');
  inList.at++;
  const [, , resourceVersion = '', token = '', remainingItemCount] = inList.smallMessage(inList.end());
  const metadata = {
    resourceVersion: String(resourceVersion),
    continue: String(token),
    ...(remainingItemCount !== undefined && { remainingItemCount: Number(remainingItemCount) }),
  };
  return { kind, metadata, items: list.subarray(inList.at), isProtobuf: true };
}

/** The offsets of the items of a page. */
export function* itemsIn(items: Buffer): Generator<{ readonly start: number; readonly end: number }> {
  const reader = new ProtobufReader(items);
  while (reader.at < items.length) {
    if (items[reader.at++] !== tagOfItem) throw new Malformed('invalid protobuf: expected an item');
    const end = reader.end();
    yield { start: reader.at, end };
    reader.at = end;
  }
}
