/** `npm run benchmark:custom-kinds -- 1000`: what many CustomResourceDefinitions add to a run. See README.md beside this file. */
import { join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';
import { startApiServer } from '../test/e2e/api-server.ts';
import { measure } from './measure.ts';

const count = Number(process.argv[2] ?? 1000);
const runs = 5;

/** A schema of 41 KB, which is the mean of public definitions. */
const properties = Object.fromEntries(
  Array.from({ length: 100 }, (_, i) => [
    `field${i}`,
    { type: 'string', description: `Field ${i}. ${'Some words. '.repeat(30)}` },
  ]),
);
const status = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties }, status } } };

const groupOf = (i: number): string => `team${Math.floor(i / 10)}.example.com`;

const api = await startApiServer({ args: ['--watch-cache=true'] });

/** The median of seconds and of MiB. The first run is not counted, because the server prepares each kind at its first list. */
async function medianRun(): Promise<{ readonly seconds: number; readonly mib: number }> {
  const args = [
    'run',
    '--no-config',
    '--kubeconfig',
    api.kubeconfig('admin'),
    '-A',
    '--settle',
    '0s',
    '-q',
    '-o',
    'json',
  ];
  const measured = [];
  for (let i = 0; i <= runs; i++) measured.push(await measure(join(packageRoot, 'dist/src/cli/main.js'), args));
  for (const { stdout } of measured.slice(1)) {
    const { gaps } = JSON.parse(stdout).checks.find(
      ({ check }: any) => check.id === 'workload/custom-resource-reports-failure',
    );
    if (gaps.length > 0) throw new Error(`expected no gap, found: ${gaps[0].detail}`);
  }
  const median = (values: readonly number[]): number =>
    values.slice(1).toSorted((a, b) => a - b)[Math.floor(runs / 2)] ?? 0;
  return { seconds: median(measured.map(({ wall }) => wall / 1000)), mib: median(measured.map(({ rss }) => rss)) };
}

/** Every tenth kind has an object. */
async function install(i: number): Promise<void> {
  const [group, kind, plural] = [groupOf(i), `Thing${i}`, `things${i}`];
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  await api.admin('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
  });
  const object = { apiVersion: `${group}/v1`, kind, metadata: { name: 'one' }, status: { phase: 'Running' } };
  const create = (): Promise<unknown> => api.admin('POST', `/apis/${group}/v1/namespaces/default/${plural}`, object);
  // The server needs a moment to establish the definition.
  if (i % 10 === 0) await create().catch(() => new Promise(resolve => setTimeout(resolve, 5_000)).then(create));
}

try {
  const before = await medianRun();
  for (let start = 0; start < count; start += 100)
    await Promise.all(Array.from({ length: Math.min(100, count - start) }, (_, i) => install(start + i)));
  const after = await medianRun();
  const figures = ({ seconds, mib }: typeof before): string => `${seconds.toFixed(1)} s, ${Math.round(mib)} MiB`;
  const added = { seconds: after.seconds - before.seconds, mib: after.mib - before.mib };
  process.stdout.write(
    `without definitions: ${figures(before)}\nwith ${count}: ${figures(after)}\nadded: ${figures(added)}\n`,
  );
} finally {
  await api.stop();
}
