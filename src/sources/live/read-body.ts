import { ApiFailure } from './api-failure.ts';

/** The largest answer, in bytes. If a page of a list is larger, `live.ts` asks for fewer objects. */
const largestBody = 64 * 1024 * 1024;

/**
 * Memory for one answer at a time. The pages of a list are read into the same memory. With new memory for each page, a
 * hundred megabytes wait for the garbage collector.
 */
export class AnswerMemory {
  #bytes = Buffer.alloc(0);

  /** Returns the first `size` bytes, and keeps the bytes that were there before. */
  ofSize(size: number): Buffer {
    if (size > this.#bytes.length) {
      const larger = Buffer.allocUnsafeSlow(Math.max(64 * 1024, 2 * size));
      this.#bytes.copy(larger);
      this.#bytes = larger;
    }
    return this.#bytes.subarray(0, size);
  }

  /** Returns the memory to the system. The garbage collector would keep the memory until the end of most runs. */
  free(): void {
    const { buffer } = this.#bytes;
    this.#bytes = Buffer.alloc(0);
    // The transfer takes the memory away from the buffer, and nothing keeps the clone.
    if (buffer.byteLength > 0) structuredClone(buffer, { transfer: [buffer as ArrayBuffer] });
  }
}

/**
 * Reads the whole answer into this memory.
 *
 * @throws ApiFailure if the answer is too large
 */
export async function readBody(body: AsyncIterable<Buffer>, memory = new AnswerMemory()): Promise<Buffer> {
  let size = 0;
  for await (const chunk of body) {
    const start = size;
    size += chunk.length;
    if (size > largestBody) throw new ApiFailure('too-large', `the answer is larger than ${largestBody} bytes`);
    chunk.copy(memory.ofSize(size), start);
  }
  return memory.ofSize(size);
}

/**
 * Reads an answer line by line.
 *
 * @throws ApiFailure if a line is too large, or if the answer ends within a line
 */
export async function* readLines(body: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of body) {
    const [first = '', ...others] = decoder.decode(chunk, { stream: true }).split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    if (rest.length > largestBody) throw new ApiFailure('too-large', `a line is larger than ${largestBody} bytes`);
    yield* lines.filter(line => line !== '');
  }
  if (rest !== '') throw new ApiFailure('truncated', 'the answer ends within a line');
}
