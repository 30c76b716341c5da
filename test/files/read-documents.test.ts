import { gzipSync } from 'node:zlib';
import t from 'tap';
import { readDocuments } from '../../src/files/read-documents.ts';

const read = (content: Buffer | string) => readDocuments(Buffer.from(content));
const values = (content: Buffer | string): readonly unknown[] => read(content).documents;
const bytes = (text: string, encoding: BufferEncoding = 'utf8'): Buffer => Buffer.from(text, encoding);

t.test('UTF-8 and UTF-16 are read with and without a byte-order mark, and gzipped', t => {
  const text = '{\r\n  "kind": "Pod",\r\n  "name": "é"\r\n}\r\n';
  const value = { kind: 'Pod', name: 'é' };
  const little = bytes(text, 'utf16le');
  for (const [name, content] of Object.entries({
    text,
    'UTF-8': bytes(text),
    'UTF-8 with a mark': bytes(`\ufeff${text}`),
    'UTF-16': bytes(`\ufeff${text}`, 'utf16le'),
    'UTF-16 without a mark': little,
    'big-endian': bytes(`\ufeff${text}`, 'utf16le').swap16(),
    'big-endian without a mark': Buffer.from(little).swap16(),
    gzip: gzipSync(bytes(`\ufeff${text}`, 'utf16le')),
  }))
    t.same(values(content), [value], name);
  t.end();
});

t.test('consecutive JSON values are read with and without a line break between them', t => {
  t.same(values('{"a": "}"}\n{"b": ["]{"]}\n[1]'), [{ a: '}' }, { b: [']{'] }, [1]]);
  t.same(values('{"a": "\\\\"}{"b": "\\""}'), [{ a: '\\' }, { b: '"' }]);
  t.end();
});

t.test('consecutive YAML documents are read with and without ---', t => {
  const list = (name: string): string => `apiVersion: v1\nitems:\n- name: ${name}\nkind: List\n`;
  const expected = ['a', 'b'].map(name => ({ apiVersion: 'v1', items: [{ name }], kind: 'List' }));
  t.same(values(`${list('a')}${list('b')}`), expected);
  t.same(values(`---\n${list('a')}---\n# nothing\n---\n${list('b')}---\n`), expected);
  t.same(values(''), []);
  t.same(values('---\n'), []);
  t.end();
});

t.test('messages of kubectl are skipped and reported at any position', t => {
  const warning = 'W1121 20:23:05.123456   12345 warnings.go:70] v1 ComponentStatus is deprecated in v1.19+';
  const refused = 'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource "pods"';
  for (const [first, second] of [
    ['{\n"a": 1\n}', '{"b": 2}'],
    ['a: 1\nz: 1', 'a: 2'],
  ])
    t.same(read(`${warning}\n${first}\n${refused}\n${second}\n${refused}`).skipped, [warning, refused, refused]);
  t.same(values(`${warning}\na: 1\nz: 1\n${refused}\na: 2\n`), [{ a: 1, z: 1 }, { a: 2 }]);
  t.same(values(`{"a": 1}${refused}\n`), [{ a: 1 }], 'behind the last bracket');
  t.end();
});

t.test('a truncated file is refused, and gives no documents', t => {
  t.throws(() => read('{"a": 1}\n{\n"b": "x'), {
    name: 'BrokenFile',
    message: 'the file is truncated: unexpected end of JSON',
    line: 3,
    column: 8,
  });
  t.throws(() => read('a: 1\n---\nb: [1\nc: 2\n'), { name: 'BrokenFile', line: 4 });
  t.end();
});

t.test('a duplicate key is refused', t => {
  t.throws(() => read('kind: List\nitems: []\nitems: []\n'), { line: 3, message: /duplicated/ });
  t.end();
});

t.test('a byte-order mark in the middle and a fully indented document are accepted', t => {
  t.same(values('\ufeff{"a": 1}\n\ufeff{"b": 2}\n'), [{ a: 1 }, { b: 2 }]);
  t.same(values('  {"a": 1} {"b": 2}\n'), [{ a: 1 }, { b: 2 }]);
  t.same(values('  a: 1\n  b: 2\n'), [{ a: 1, b: 2 }]);
  t.same(values('%YAML 1.2\n---\na: 1\n'), [{ a: 1 }]);
  t.same(values('null'), [null], 'which is not the same as nothing');
  t.end();
});

t.test('the items of a long YAML List are read in parts, with the same result', t => {
  const item = (i: number): string => `- kind: Pod\n  text: ${'x'.repeat(1_000)}\n\n  lines: |\n    - a\n    ${i}\n`;
  const items = Array.from({ length: 3_000 }, (_, i) => item(i));
  const list = `apiVersion: v1\nitems:\n${items.join('')}kind: List\nmetadata: {}\n`;
  const expected = items.map((_, i) => ({ kind: 'Pod', text: 'x'.repeat(1_000), lines: `- a\n${i}\n` }));
  t.strictSame(values(`${list}---\na: 1\n`), [
    { apiVersion: 'v1', items: expected, kind: 'List', metadata: {} },
    { a: 1 },
  ]);
  t.throws(() => read(list.replace('lines: |\n    - a\n    2999', 'lines: "\n    - a\n    2999')), {
    name: 'BrokenFile',
  });
  t.throws(() => read(`${list}items: []\n`), { line: 18_003, message: 'items is a duplicate key' });
  t.end();
});

t.test('the logs of cluster-info dump are not parsed as documents, and cannot inject a list', t => {
  const [start, end] = ['START', 'END'].map(sign => `==== ${sign} logs for container c of pod shop/a ====`);
  const dump = `{"a": 1}\n${start}\n{"kind": "Node"}\nno line break${end}\n`;
  t.same(values(`${dump}{"b": 2}\n`), [{ a: 1 }, { b: 2 }]);
  t.same(
    read(dump).logs.map(({ pod, text }) => [pod, text.toString()]),
    [['shop/a', `${start}\n{"kind": "Node"}\nno line break${end}`]],
  );
  t.throws(() => read(`{"a": 1}\n${start}\n${end}\n{"forged": 1}\n${end}\n`), { message: /markers of kubectl/ });
  t.throws(() => read(`${dump}{"forged": 1}\n${start}\n${end}\n`), { message: /markers of kubectl/ });
  t.throws(() => read(`{"a": 1}\n${start}\ntext\n`), { message: /truncated/ });
  t.end();
});

t.test('cyclic aliases and alias bombs are refused', t => {
  t.same(values('a: &a { b: 1 }\nc: *a\n'), [{ a: { b: 1 }, c: { b: 1 } }]);
  t.throws(() => read('a: &a [*a]\n'), { message: /aliases/ });
  t.end();
});
