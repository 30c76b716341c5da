import t from 'tap';
import type { FileContent } from '../../../src/files/read-documents.ts';
import { documentsSink } from '../../../src/sources/recording/recorded-lists.ts';

function read(path: string, text: string): FileContent | 'template' | undefined {
  let found: FileContent | 'template' | undefined;
  const sink = documentsSink({
    path,
    onEnd: content => {
      found = content;
    },
  });
  sink.write(Buffer.from(text));
  sink.end();
  return found;
}
const parse = (path: string, text: string): readonly unknown[] => {
  const content = read(path, text);
  return typeof content === 'object' ? content.documents : [];
};

t.test('JSON and YAML are read from files of any name', t => {
  t.same(parse('a.json', '[1]'), [[1]]);
  t.same(parse('a.json', 'kind: Pod\n---\nkind: Node\n'), [{ kind: 'Pod' }, { kind: 'Node' }]);
  t.same(parse('a', 'a: 1'), [{ a: 1 }]);
  t.same(parse('a.json', ''), []);
  t.end();
});

t.test('a long broken file is refused with its line and column', t => {
  const line = `"${'x'.repeat(98)}",\n`;
  const text = `[\n${line.repeat(20_000)}`;
  t.throws(() => parse('long.json', text), { message: /^snapshot long\.json:20002:1: .*truncated/ });
  t.throws(() => parse('long.json', `${text}!]`), {
    message: /^snapshot long\.json:20002:1: the file is not valid JSON: \S/,
  });
  t.end();
});

t.test('a document that is nested too deeply is refused before the stack overflows', t => {
  const hostile = {
    'a.json': '['.repeat(30_000),
    'b.json': '{"a":'.repeat(30_000),
    'a.yaml': '- '.repeat(30_000),
    'b.yaml': `a: ${'{b: '.repeat(30_000)}`,
  };
  for (const [path, text] of Object.entries(hostile))
    t.throws(() => parse(path, text), { code: 'ERR_SNAPSHOT', message: /maxDepth|truncated/ }, path);
  t.same(parse('a.yaml', `a: "${']'.repeat(2_000)}${'['.repeat(2_000)}"\n`).length, 1, 'text with brackets');
  t.end();
});

t.test('a Helm template does not count as a broken file', t => {
  const templates = [
    'kind: Deployment\nmetadata:\n  name: {{ include "shop.name" . }}\n  labels:\n    {{- toYaml . | nindent 4 }}\n',
    '{{- if .Values.enabled }}\nkind: Service\n{{- end }}\n',
    'kind: Deployment\nspec:\n  replicas: {{ .Values.replicas }}\n',
  ];
  for (const text of templates) t.equal(read('a.yaml', text), 'template', text);
  t.same(parse('a.yaml', 'kind: ConfigMap\ndata:\n  a: |\n    {{ .x }}\n').length, 1);
  t.throws(() => parse('a.yaml', 'kind: ConfigMap\ndata:\n  a: |\n    {{ .x }}\n  b: "cut'), { code: 'ERR_SNAPSHOT' });
  t.throws(() => parse('a.json', '{"kind": "ConfigMap", "data": {"a": "{{ .x }}'), { message: /truncated/ });
  t.end();
});
