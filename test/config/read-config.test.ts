import { join } from 'node:path';
import t, { type Test } from 'tap';
import { readConfigFile } from '../../src/config/read-config.ts';

const write = (t: Test, name: string, text: string): string => join(t.testdir({ [name]: text }), name);
const read = async (t: Test, name: string, text: string) => await readConfigFile(write(t, name, text));

const content = { profile: 'all', checks: { 'service/x': { options: { a: 1 } } } };

t.test('YAML, JSON, TypeScript and JavaScript give the same configuration', async t => {
  const texts = {
    'a.yaml': 'profile: all\nchecks:\n  service/x:\n    options: { a: 1 }\n',
    'a.yml': 'profile: all\nchecks: { service/x: { options: { a: 1 } } }\n',
    'a.json': JSON.stringify(content),
    'a.ts': `interface Config { profile: string }\nexport default ${JSON.stringify(content)} satisfies Config;\n`,
    'a.mts': `export default ${JSON.stringify(content)} as const;\n`,
    'a.js': `export default ${JSON.stringify(content)};\n`,
    'a.mjs': `export default ${JSON.stringify(content)};\n`,
  };
  for (const [name, text] of Object.entries(texts)) t.same((await read(t, name, text)).content, content, name);
});

t.test('a TypeScript configuration can import the SDK without an installed package', async t => {
  const text = `import { parseDuration } from 'kubefault/sdk';\nexport default { qps: parseDuration('2s') };\n`;
  t.same((await read(t, 'a.ts', text)).content, { qps: 2000 });
});

t.test('an empty configuration has no settings', async t => {
  for (const [name, text] of [
    ['a.yaml', ''],
    ['b.yaml', '# later\n'],
    ['c.yaml', 'null'],
    ['d.json', 'null'],
    ['e.mjs', 'export const x = 1;'],
  ] as const)
    t.same((await read(t, name, text)).content, {}, name);
});

t.test('each key and value has its line and column', async t => {
  const { path, place } = await read(
    t,
    'a.yaml',
    'profile: all\nskip:\n  - a/b\n  - c/d\nchecks:\n  service/x:\n    options:\n      limit: 1\n',
  );
  t.equal(place(['profile'], 'value'), `${path}:1:10`);
  t.equal(place(['profile'], 'key'), `${path}:1:1`);
  t.equal(place(['skip', 1], 'value'), `${path}:4:5`);
  t.equal(place(['checks', 'service/x', 'options', 'limit'], 'key'), `${path}:8:7`);
  t.equal(place(['checks', 'service/x', 'options', 'limit'], 'value'), `${path}:8:14`);
  t.equal(place([], 'value'), `${path}:1:1`);
});

t.test('a value in a code file has a field path instead of a line', async t => {
  const { path, place } = await read(t, 'a.mjs', 'export default {};');
  t.equal(place(['checks', 'service/x'], 'key'), `${path} (checks.service/x)`);
  t.equal(place([], 'value'), path);
});

t.test('a syntax error is refused with file, line and column', async t => {
  const cases = [
    ['a.yaml', 'profile: all\nskip: [a/b\n', /^(.*)a\.yaml:3:1: \S/],
    ['b.json', '{\n  "profile": "all",\n  "skip" []\n}', /^(.*)b\.json:3:\d+: \S/],
    ['c.yaml', 'profile: all\nfailOn: high\nprofile: platform\n', /^(.*)c\.yaml:3:1: Map keys must be unique$/],
    ['d.yaml', 'a:\n\tb: 1\n', /^(.*)d\.yaml:2:1: \S/],
    ['e.yaml', 'profile: all\n---\nprofile: platform\n', /^(.*)e\.yaml:2:1: .*document, found several/],
  ] as const;
  for (const [name, text, message] of cases) {
    const path = write(t, name, text);
    await t.rejects(readConfigFile(path), { code: 'ERR_CONFIG_SYNTAX', exit: 2, message });
  }
});

t.test('YAML aliases are refused', async t => {
  const cases = {
    'alias.yaml': ['skip: &all [a/b]\nnamespaces: *all\n', '2:13'],
    'nowhere.yaml': ['skip: *nowhere\n', '1:7'],
    'bomb.yaml': ['a: &a [x, x]\nb: &b [*a, *a]\nc: &c [*b, *b]\n', '2:8'],
  } as const;
  for (const [name, [text, place]] of Object.entries(cases)) {
    const path = write(t, name, text);
    await t.rejects(readConfigFile(path), {
      code: 'ERR_CONFIG_SYNTAX',
      exit: 2,
      message: new RegExp(`^${path}:${place}: YAML aliases are not supported; write the value itself$`),
    });
  }
  t.same(
    (await read(t, 'anchor.yaml', 'skip: &all [a/b]\n')).content,
    { skip: ['a/b'] },
    'an anchor that nobody uses does nothing',
  );
});

t.test('a file that cannot be read or run is refused by name', async t => {
  const path = t.testdir({
    'folder.yaml': {},
    'throws.mjs': 'throw new Error("not today");',
    'broken.ts': 'export default {',
    'broken.mjs': 'export default {',
  });
  const cases = {
    'gone.yaml': /no such file/,
    'gone.mjs': /gone\.mjs/,
    'gone.ts': /gone\.ts/,
    'folder.yaml': /the path is a directory/,
    'throws.mjs': /not today/,
    'broken.ts': /broken\.ts/,
    'broken.mjs': /broken\.mjs/,
  };
  for (const [name, message] of Object.entries(cases)) {
    const file = join(path, name);
    await t.rejects(readConfigFile(file), { code: 'ERR_CONFIG_UNREADABLE', exit: 2, message }, name);
    await t.rejects(
      readConfigFile(file),
      { message: new RegExp(`^configuration ${file} cannot be read: [^\\n]+$`) },
      name,
    );
  }
});

t.test('a file is read as editors, PowerShell and Windows save it', async t => {
  const yaml = '\ufeffprofile: all\r\nskip: [é/b]\r\n';
  const path = t.testdir({
    'bom.yaml': yaml,
    'utf16.YAML': Buffer.from(yaml, 'utf16le'),
    'notepad.yaml.txt': yaml,
    'separators.yml': '---\nprofile: all\nskip: [é/b]\n---\n# nothing\n',
    'comments.json': '{\n  // the "gate"\n  "profile": "all", /* of\n  the shop */\n  "skip": ["é/b"]\n}',
  });
  for (const name of ['bom.yaml', 'utf16.YAML', 'notepad.yaml.txt', 'separators.yml', 'comments.json'])
    t.same((await readConfigFile(join(path, name))).content, { profile: 'all', skip: ['é/b'] }, name);
  t.same((await read(t, 'a.json', '{"url": "https://x/*y*/"}')).content, { url: 'https://x/*y*/' });
  const { place } = await readConfigFile(write(t, 'b.json', '{ /* 🙂 */\n  /* x */ "profile": "all" }'));
  t.match(place(['profile'], 'key'), /b\.json:2:11$/);
});

t.test('a file in the legacy Windows code page is decoded correctly', async t => {
  const path = t.testdir({ 'a.yaml': Buffer.from('profile: all\nskip: [Büro]\n', 'latin1') });
  t.same((await readConfigFile(join(path, 'a.yaml'))).content, { profile: 'all', skip: ['Büro'] });
});
