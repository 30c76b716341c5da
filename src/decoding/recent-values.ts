import type { PageBytes } from './part.ts';

/** Values of this size in bytes are kept. Longer values are rarely equal, and shorter values take no memory. */
const [shortest, longest] = [4, 64];
const maxKept = 64;

/**
 * Short values that were decoded at one path of a page, by a number that follows from their bytes. Many Pods became Ready
 * at the same time as another Pod, but not as the Pod before.
 */
export class RecentValues {
  #page = -1;
  readonly #starts = new Int32Array(maxKept);
  readonly #ends = new Int32Array(maxKept);
  readonly #values: unknown[] = Array.from({ length: maxKept });

  /** Returns the value with the bytes from `start` to `end`. Undefined: the value is not kept. */
  find({ bytes, number }: PageBytes, start: number, end: number): unknown {
    const length = end - start;
    if (length < shortest || length > longest) return undefined;
    if (number !== this.#page) this.#begin(number);
    const index = indexOf(bytes, start, end);
    const first = this.#starts[index] as number;
    if ((this.#ends[index] as number) - first !== length) return undefined;
    for (let i = 0; i < length; i++) if (bytes[first + i] !== bytes[start + i]) return undefined;
    return this.#values[index];
  }

  keep(value: unknown, { bytes }: PageBytes, start: number, end: number): void {
    const length = end - start;
    if (length < shortest || length > longest) return;
    const index = indexOf(bytes, start, end);
    this.#starts[index] = start;
    this.#ends[index] = end;
    this.#values[index] = value;
  }

  #begin(page: number): void {
    this.#page = page;
    this.#ends.fill(0);
    this.#starts.fill(0);
  }
}

function indexOf(bytes: Buffer, start: number, end: number): number {
  let hash = 0;
  for (let i = start; i < end; i++) hash = (hash * 31 + (bytes[i] as number)) | 0;
  return hash & (maxKept - 1);
}
