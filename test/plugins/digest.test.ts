import t from 'tap';
import { digest } from '../../src/plugins/digest.ts';

t.test('the digest covers the names and contents of code files, and not fixtures', async t => {
  const of = (files: Parameters<typeof t.testdir>[0]): Promise<string> => digest(t.testdir(files));
  const before = await of({
    service: { a: { 'check.ts': 'one', 'README.md': 'page', fixtures: { 'pass-a.yaml': 'x' } } },
  });
  t.match(before, /^sha256:[0-9a-f]{16}$/);
  t.equal(await of({ service: { a: { 'check.ts': 'one', fixtures: { 'pass-b.yaml': 'y' } } } }), before);
  t.not(await of({ service: { a: { 'check.ts': 'two' } } }), before, 'another content');
  t.not(await of({ service: { b: { 'check.ts': 'one' } } }), before, 'another name');
  t.not(await of({ service: { a: { 'check.ts': 'one', 'part.ts': '' } } }), before, 'another file');
});

t.test('the digest of an installed package excludes its dependencies', async t => {
  const code = (): { 'check.js': string } => ({ 'check.js': 'one' });
  const folder = t.testdir({
    empty: {},
    here: code(),
    node_modules: { plugin: { ...code(), node_modules: { other: code() } } },
  });
  t.equal(await digest(`${folder}/node_modules/plugin`), await digest(`${folder}/here`));
  t.not(await digest(`${folder}/here`), await digest(`${folder}/empty`), 'no code has another digest');
});
