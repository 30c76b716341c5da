import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import t, { type Test } from 'tap';
import { groupBy } from '../src/group-by.ts';
import { packageRoot } from '../src/package-root.ts';

/**
 * The folders of src in the order in which they build on each other: each may import those above it. `packages` are what a
 * folder may import beside them, of Node or of npm; a type-only import is written `type:x`. Only cli is not here: it may
 * import all, and nothing imports it.
 */
const layers: readonly { readonly folder: string; readonly packages: readonly string[]; readonly holds: string }[] = [
  {
    folder: 'text',
    packages: ['fastest-levenshtein'],
    holds: 'wording that every part shares',
  },
  {
    folder: 'resources',
    packages: ['node:crypto', 'type:@kubernetes/client-node'],
    holds: 'the types of the API: values that know nothing of a cluster',
  },
  {
    folder: 'results',
    packages: [],
    holds: 'verdicts, findings and events: the output of a run',
  },
  {
    folder: 'reporters',
    packages: ['marked', 'node:crypto', 'picocolors', 'string-width', 'yaml'],
    holds: 'events in, text out: a reporter reads nothing and decides nothing',
  },
  {
    folder: 'documents',
    packages: ['node:crypto'],
    holds: 'evidence that is read by key, such as logs',
  },
  {
    folder: 'sdk',
    packages: ['croner', 'node:crypto', 'node:net', 'type:@kubernetes/client-node', 'yaml'],
    holds: 'all that a check can reach: without files, network, clock or randomness',
  },
  {
    folder: 'redaction',
    packages: [],
    holds: 'texts without their credentials',
  },
  {
    folder: 'evidence',
    packages: [],
    holds: 'evidence and gaps, independent of the source',
  },
  {
    folder: 'decoding',
    packages: [],
    holds: 'objects decoded for checks, equal from every source',
  },
  {
    folder: 'causes',
    packages: [],
    holds: 'findings explained by findings',
  },
  {
    folder: 'repairs',
    packages: [],
    holds: 'what was changed, and commands as lines for a shell',
  },
  {
    folder: 'files',
    packages: [
      'ajv/dist/2020.js',
      'js-yaml',
      'node:buffer',
      'node:crypto',
      'node:fs',
      'node:fs/promises',
      'node:path',
      'node:stream/promises',
      'node:zlib',
      'yaml',
    ],
    holds: 'bytes in, documents out, whatever they are for',
  },
  {
    folder: 'baseline',
    packages: ['ajv/dist/2020.js', 'node:fs', 'node:path'],
    holds: 'reports compared with reports',
  },
  {
    folder: 'waivers',
    packages: ['picomatch'],
    holds: 'temporarily accepted findings and gaps',
  },
  {
    folder: 'runner',
    packages: ['node:timers/promises', 'node:vm', 'picomatch'],
    holds: 'the steps of a run: it knows no source and no check by name',
  },
  {
    folder: 'access',
    packages: ['node:fs', 'node:fs/promises', 'node:path', 'yaml'],
    holds: 'what a run may read, which follows from its plan',
  },
  {
    folder: 'sources',
    packages: [
      '@kubernetes/client-node',
      'kind-node-wrapper',
      'node:child_process',
      'node:crypto',
      'node:dns/promises',
      'node:events',
      'node:fs',
      'node:fs/promises',
      'node:net',
      'node:os',
      'node:path',
      'node:path/posix',
      'node:querystring',
      'node:readline',
      'node:stream/promises',
      'node:timers/promises',
      'node:tls',
      'node:util',
      'node:zlib',
      'tar',
      'type:node:https',
      'undici',
      'yaml',
      'yauzl',
    ],
    holds: 'clusters, recordings and fixtures as evidence',
  },
  {
    folder: 'testing',
    packages: ['node:assert/strict', 'node:crypto', 'node:fs/promises', 'node:path', 'yaml'],
    holds: 'contracts and their laws: no cluster is needed',
  },
  {
    folder: 'plugins',
    packages: ['jiti', 'node:crypto', 'node:fs', 'node:fs/promises', 'node:path', 'node:url', 'node:zlib'],
    holds: 'checks found, loaded and proven',
  },
  {
    folder: 'config',
    packages: ['node:fs', 'node:path'],
    holds: 'a configuration is complete and valid before it is used',
  },
  {
    folder: 'scenarios',
    packages: [
      'node:child_process',
      'node:crypto',
      'node:fs',
      'node:fs/promises',
      'node:path',
      'node:timers/promises',
      'node:util',
      'type:kind-node-wrapper',
      'yaml',
    ],
    holds: 'clusters broken, examined as in a run, and repaired',
  },
];

t.test('docs/architecture.md has the same folders in the same order, and names files that exist', async t => {
  const page = await readFile(join(packageRoot, 'docs/architecture.md'), 'utf8');
  const rows = [...page.matchAll(/^\| `src\/(\w+)` \|/gm)].map(([, folder]) => folder);
  t.same(rows, [...layers.map(({ folder }) => folder), 'cli']);
  const named = [...page.matchAll(/`((?:src|checks|test)\/[\w/.-]+)`/g)].map(([, file = '']) => file);
  t.same(
    named.filter(file => !existsSync(join(packageRoot, file))),
    [],
  );
});

/** Files beside the folders, free to all. */
const shared = ['errors.ts', 'group-by.ts', 'own-cluster.ts', 'package-root.ts', 'version.ts'];

/** What lies outside of src, and all that it may import. */
const others: readonly { readonly from: string; readonly to: readonly string[]; readonly because: string }[] = [
  {
    from: 'checks',
    to: ['kubefault/sdk', 'kubefault/resources', 'kubefault/documents'],
    because: 'a check is pure: it declares all its inputs',
  },
  {
    from: 'clusters/scenarios',
    to: ['kubefault/testing', '../clusters/scenarios'],
    because: 'a scenario is data and steps, and runs like a scenario of a plugin',
  },
];

interface Import {
  readonly file: string;
  /** As a rule writes it. */
  readonly to: string;
  readonly typeOnly: boolean;
}

const files = async (folder: string): Promise<readonly string[]> =>
  (await readdir(join(packageRoot, folder), { recursive: true }))
    // `_package` is the template for packages outside of this repository.
    .filter(name => name.endsWith('.ts') && !name.endsWith('contract.ts') && !name.startsWith('_package'))
    .map(name => join(folder, name));

async function importsOf(file: string): Promise<readonly Import[]> {
  const text = (await readFile(join(packageRoot, file), 'utf8')).replace(/^\s*(\/\/|\*|\/\*).*$/gm, '');
  const found = [
    ...text.matchAll(/\b(?:import|export)\s+(type\s+)?(?:[\w*{}\s,]+?\sfrom\s+)?'([^']+)'|\bimport\(\s*'([^']+)'/g),
  ];
  return found.map(([, type, from, dynamic]) => {
    const specifier = from ?? dynamic ?? '';
    const to = specifier.startsWith('.')
      ? relative(join(packageRoot, 'src'), resolve(packageRoot, file, '..', specifier))
      : specifier;
    return { file, to, typeOnly: type !== undefined };
  });
}

const allows = (rule: string, { to, typeOnly }: Import): boolean => {
  const target = rule.replace(/^type:/, '');
  return (typeOnly || target === rule) && (to === target || to.startsWith(`${target}/`));
};

for (const [i, { folder, packages, holds }] of layers.entries())
  t.test(`src/${folder}: ${holds}`, async t => {
    const known = [...layers.slice(0, i + 1).map(layer => layer.folder), ...shared, ...packages];
    await onlyImports(t, `src/${folder}`, found => known.some(rule => allows(rule, found)));
  });

for (const { from, to, because } of others)
  t.test(`${from}: ${because}`, async t => {
    // A check may be of several files, and the index names them all.
    await onlyImports(
      t,
      from,
      found => found.file.endsWith('checks/index.ts') || isOwnFile(found) || to.some(rule => allows(rule, found)),
    );
  });

async function onlyImports(t: Test, folder: string, isAllowed: (found: Import) => boolean): Promise<void> {
  const imports = (await Promise.all((await files(folder)).map(importsOf))).flat();
  t.same(
    imports.filter(found => !isAllowed(found)).map(({ file, to }) => `${file} imports ${to}`),
    [],
  );
}

t.test('every folder of src belongs to a layer', async t => {
  const entries = await readdir(join(packageRoot, 'src'), { withFileTypes: true });
  const folders = entries.filter(entry => entry.isDirectory()).map(({ name }) => name);
  t.same(folders.toSorted(), [...layers.map(({ folder }) => folder), 'cli'].toSorted());
});

const isOwnFile = ({ file, to }: Import): boolean => join('src', to).startsWith(`${join(file, '..')}/`);

t.test('no two files export a type of the same name', async t => {
  const declared = await Promise.all(
    (await files('src')).map(async file => {
      const text = await readFile(join(packageRoot, file), 'utf8');
      const types = text.matchAll(/^(export )?(?:interface|type|class) (\w+)/gm);
      return [...types].map(([, exported, name = '']) => ({ file, name, isExported: exported !== undefined }));
    }),
  );
  for (const [name, places] of groupBy(declared.flat(), ({ name }) => name))
    if (places.some(({ isExported }) => isExported))
      t.equal(places.length, 1, `${name}: ${places.map(({ file }) => file).join(', ')}`);
});

t.test('src has no import cycle, not even of types', async t => {
  const imports = groupBy((await Promise.all((await files('src')).map(importsOf))).flat(), ({ file }) => file);
  const done = new Set<string>();
  const circles: string[] = [];
  const visit = (file: string, path: readonly string[]): void => {
    if (path.includes(file)) circles.push([...path.slice(path.indexOf(file)), file].join(' → '));
    if (done.has(file)) return;
    done.add(file);
    for (const { to } of imports.get(file) ?? []) visit(join('src', to), [...path, file]);
  };
  for (const file of imports.keys()) visit(file, []);
  t.ok(done.has('src/runner/examiner.ts'), 'imports are followed');
  t.same(circles, []);
});

t.test('no other module imports the command line', async t => {
  const imports = (await Promise.all([...(await files('src')), ...(await files('checks'))].map(importsOf))).flat();
  t.same(
    imports.filter(({ file, to }) => to.startsWith('cli/') && !file.startsWith('src/cli/')),
    [],
  );
});

t.test('only main.ts and signal handlers exit the process', async t => {
  for (const file of await files('src')) {
    const text = await readFile(join(packageRoot, file), 'utf8');
    t.equal((text.match(/process\.exit\(/g) ?? []).length, file === 'src/cli/main.ts' ? 1 : 0, file);
    if (!['src/cli/main.ts', 'src/cli/listen.ts', 'src/runner/sandbox.ts'].includes(file))
      t.notMatch(text, /process\.exitCode\s*=[^=]/, file);
  }
});

t.test('at most seven files lie between the command line and a check', async t => {
  const checks = t.testdir({
    a: {
      b: {
        'check.ts': `
          import { Node } from 'kubefault/resources';
          import { defineCheck } from 'kubefault/sdk';
          export default defineCheck({
            version: 1, title: 'A check', severity: 'high', profile: 'platform', subject: Node, messages: {},
            reference: 'https://kubernetes.io/docs/home/',
            examine() {
              throw new Error('shows the stack');
            },
          });`,
      },
    },
  });
  const recording = join(packageRoot, 'clusters/examples/broken-shop');
  const args = ['--stack-trace-limit=100', main, 'run', '--no-config', '-q', '-o', 'json', '--snapshot', recording];
  const { stdout } = spawnSync(process.execPath, [...args, '--plugin', checks, '*:a/b'], { encoding: 'utf8', env: {} });
  const stack: string = JSON.parse(stdout).checks[0].error.stack;
  const crossed = new Set([...stack.matchAll(/\/(src\/[\w/-]+)\.[jt]s:/g)].map(([, file]) => file));
  t.ok(crossed.has('src/cli/main') && crossed.has('src/runner/run'), stack);
  t.ok(crossed.size <= 7, [...crossed].join('\n'));
});

const main = join(packageRoot, 'dist/src/cli/main.js');

t.test('the client library is loaded only for a live cluster, and help loads few modules', async t => {
  /** Every file and package that is loaded, if these files are not. */
  const reached = async (entry: string, unless: readonly string[] = []): Promise<ReadonlySet<string>> => {
    const seen = new Set<string>();
    const visit = async (file: string): Promise<void> => {
      if (seen.has(file) || unless.includes(file)) return;
      seen.add(file);
      if (file.startsWith('src/') || file.startsWith('checks/'))
        for (const { to, typeOnly } of await importsOf(file)) if (!typeOnly) await visit(pathOf(to));
    };
    await visit(entry);
    return seen;
  };
  const judging = await reached('src/cli/commands/run.ts', [
    'src/sources/live/live.ts',
    'src/sources/live/open-for-run.ts',
    'src/index.ts',
  ]);
  t.ok(judging.has('src/runner/examiner.ts') && judging.has('yaml'), 'imports are followed');
  t.notOk(judging.has('@kubernetes/client-node') || judging.has('undici'));
  t.ok((await reached('src/cli/commands/run.ts')).has('@kubernetes/client-node'), 'by live.ts');

  const commands = [...(await files('src/cli/commands')), 'src/cli/print-candidates.ts', 'src/cli/unknown-command.ts'];
  const helping = await reached('src/cli/main.ts', commands);
  t.same([...helping].filter(name => !name.startsWith('src/cli/')).toSorted(), [
    'commander',
    'node:path',
    'src/errors.ts',
  ]);
});

/** The file that an import leads to, or the package. */
const pathOf = (to: string): string => {
  const exported: Record<string, string> = {
    'kubefault/sdk': 'src/sdk/index.ts',
    'kubefault/resources': 'src/resources/index.ts',
    'kubefault/documents': 'src/documents/index.ts',
  };
  return exported[to] ?? (to.endsWith('.ts') ? relative('.', join('src', to)) : to);
};

t.test('a check is pure', async t => {
  for (const file of await files('checks'))
    t.notMatch(
      await readFile(join(packageRoot, file), 'utf8'),
      /\b(Date\.now|new Date\(\)|Math\.random|console\.|process\.|globalThis|fetch\()/,
      file,
    );
});

t.test('a check is short, and has at most check.ts, facts.ts and repair.ts', async t => {
  const lengths = new Map<string, number>();
  for (const file of await files('checks')) {
    const [, folder = '', name] = /^checks\/([\w-]+\/[\w-]+)\/([\w-]+)\.ts$/.exec(file) ?? [];
    if (!folder) continue;
    t.ok(['check', 'facts', 'repair'].includes(name ?? ''), file);
    const lines = (await readFile(join(packageRoot, file), 'utf8')).trimEnd().split('\n').length;
    if (name === 'repair') t.ok(lines <= 100, `${file} has ${lines} lines`);
    else lengths.set(folder, (lengths.get(folder) ?? 0) + lines);
  }
  const sorted = [...lengths].toSorted(([, a], [, b]) => a - b);
  const [median = ''] = sorted[Math.floor(sorted.length / 2)] ?? [];
  t.ok((lengths.get(median) ?? 0) <= 120, `the median is ${median} with ${lengths.get(median)} lines`);
  const [longest, most = 0] = sorted.at(-1) ?? [];
  t.ok(most <= 250, `the longest is ${longest} with ${most} lines`);
});

t.test('no file is a collection of unrelated utilities', async t => {
  for (const file of [...(await files('src')), ...(await files('checks'))])
    t.notMatch(file, /\/(utils?|helpers?|types|common|misc)\.ts$/);
});
