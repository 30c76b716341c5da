import t from 'tap';
import { DocumentReader } from '../../src/files/document-reader.ts';
import type { FileContent } from '../../src/files/read-documents.ts';

/** As a file that comes in pieces of that many bytes. */
function read(text: Buffer | string, size: number, see?: (text: Buffer) => void): FileContent {
  const bytes = Buffer.from(text);
  const reader = new DocumentReader(see);
  for (let at = 0; at < bytes.length; at += size) reader.write(bytes.subarray(at, at + size));
  return reader.end();
}

const items = Array.from({ length: 50 }, (_, i) => ({ name: `é${i}`, text: `"],}{[${'x'.repeat(i * 10)}`, n: i }));
const list = { kind: 'List', metadata: { items: [1] }, items, after: [2] };
const sizes = [1, 7, 1_000, 1_000_000];

t.test('the documents are the same for any chunk size', t => {
  const forms = {
    pretty: JSON.stringify(list, undefined, 4),
    minified: JSON.stringify(list),
    'with a byte-order mark': `\ufeff${JSON.stringify(list)}`,
    'UTF-16': Buffer.from(`\ufeff${JSON.stringify(list)}`, 'utf16le'),
  };
  for (const [form, text] of Object.entries(forms))
    for (const size of sizes) t.strictSame(read(text, size).documents, [list], `${form}, ${size} bytes each`);
  for (const size of sizes) {
    t.same(read('{"items": []}{"items": [1, 2]}\na: 1\n', size).documents, [
      { items: [] },
      { items: [1, 2] },
      { a: 1 },
    ]);
    t.same(read('{"a": {"items": [1, 2]}}', size).documents, [{ a: { items: [1, 2] } }]);
  }
  t.end();
});

t.test('the observer sees all of the text, and no string is split', t => {
  for (const size of sizes) {
    const seen: string[] = [];
    read(JSON.stringify(list), size, text => seen.push(text.toString()));
    for (const { text } of items) t.ok(seen.some(part => part.includes(JSON.stringify(text))));
  }
  t.end();
});

t.test('a malformed or truncated List is refused with its line', t => {
  const lines = ['{', '"items": [', '{"a": 1},', '{"a": 2},', '{"a": 3}', ']}'];
  const without = (line: number, text: string): string => lines.with(line, text).join('\n');
  for (const size of sizes) {
    t.throws(() => read(lines.slice(0, 4).join('\n'), size), { name: 'BrokenFile', line: 4, message: /truncated/ });
    t.throws(() => read(without(3, '{"a" 2},'), size), { name: 'BrokenFile', line: 4, message: /not valid JSON/ });
    t.throws(() => read(without(2, '{"a": 1}'), size), { name: 'BrokenFile', line: 4, message: /a comma/ });
    t.throws(() => read(without(5, '}'), size), { name: 'BrokenFile', line: 6 });
  }
  t.end();
});

t.test('consecutive Lists and the documents after them are read', t => {
  const row = [list, { kind: 'Pod', text: 'x'.repeat(100_000) }, { items: [] }, list, { a: 1 }];
  const log = ['START', 'END'].map(sign => `==== ${sign} logs for container c of pod shop/a ====\n`);
  for (const between of ['', '\n']) {
    const text = row.map(value => JSON.stringify(value, undefined, 2)).join(between);
    for (const size of sizes.slice(1)) {
      const { documents, skipped, logs } = read(`${text}\nWarning: x\n${log.join('')}{"b": 2}\n`, size);
      t.strictSame(documents, [...row, { b: 2 }], `${size} bytes each`);
      t.same([skipped, logs.length], [['Warning: x'], 1]);
    }
  }
  const lines = ['{"items": [', '1,', '2]}', '{"items": [', '3,', '{"a" 5}]}'];
  for (const size of sizes)
    t.throws(() => read(lines.join('\n'), size), { line: 6, message: /a comma|not valid JSON/ });
  t.end();
});

t.test('very many small documents are read in one go', t => {
  const text = '{"items": [1, 2]}\n'.repeat(200_000);
  t.equal(read(text, 64 * 1024).documents.length, 200_000);
  t.end();
});
