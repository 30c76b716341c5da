import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import t from 'tap';
import { packageRoot } from '../src/package-root.ts';
import { runKubefault } from './run-kubefault.ts';

const docs = (await readdir(join(packageRoot, 'docs'))).flatMap(name => (name.endsWith('.md') ? `docs/${name}` : []));
const pages = ['README.md', 'CONTRIBUTING.md', 'SECURITY.md', 'pipelines/README.md', 'benchmark/README.md', ...docs];
const { files } = JSON.parse(await readFile(join(packageRoot, 'package.json'), 'utf8')) as { files: string[] };

/** npm always packs the README and the license. */
const isPacked = (path: string): boolean =>
  ['README.md', 'LICENSE', ...files].some(packed => path === packed || path.startsWith(`${packed}/`));

/** The anchors of the headings of a page, as GitHub makes them. */
const anchorsOf = (text: string): readonly string[] =>
  [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  );

for (const page of pages)
  t.test(`${page}: each link targets a file that is in the package`, async t => {
    const text = await readFile(join(packageRoot, page), 'utf8');
    for (const [, link = ''] of text.matchAll(/\]\((?!https?:)([^)]+)\)/g)) {
      const [file = '', anchor] = link.split('#');
      const path = file === '' ? page : relative(packageRoot, join(packageRoot, dirname(page), file));
      t.ok(existsSync(join(packageRoot, path)) && isPacked(path), link);
      if (anchor !== undefined)
        t.ok(anchorsOf(await readFile(join(packageRoot, path), 'utf8')).includes(anchor), `${link} has that heading`);
    }
  });

t.test('the README is short', async t => {
  t.ok((await readFile(join(packageRoot, 'README.md'), 'utf8')).split('\n').length <= 150);
});

t.test('the example configuration is valid', async t => {
  const page = await readFile(join(packageRoot, 'docs/configuration.md'), 'utf8');
  const cwd = t.testdir({ 'example.yaml': /^```yaml\n(.*?)^```$/ms.exec(page)?.[1] ?? '' });
  const { exit, stderr } = await runKubefault(['config', 'validate', 'example.yaml'], { cwd });
  t.same([exit, stderr], [0, '']);
});
