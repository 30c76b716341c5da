/**
 * `npm test` and `npm run test:e2e`. Words after `--` select test files by a part of their path. The last line is
 * `N passed, N failed`.
 */
import { execFile } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { groupBy } from '../../src/group-by.ts';
import { packageRoot } from '../../src/package-root.ts';
import { resultsOf } from './results.ts';

process.chdir(packageRoot);
const [suite, ...words] = process.argv.slice(2);
const isE2e = suite === 'e2e';
const isWhole = !isE2e && words.length === 0;

/** The sources say which tests exist. `dist` can have files of an earlier build. */
const files = ['test', 'clusters/kind-node-wrapper/test']
  .flatMap(folder => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(name => join(folder, name)))
  .filter(file => file.endsWith('.test.ts') && !file.includes('node_modules'))
  .filter(file => /^(test\/e2e|clusters)\//.test(file) === isE2e)
  .filter(file => words.length === 0 || words.some(word => file.includes(word)))
  .toSorted();
const compiled = (file: string): string => file.replace('test/', 'dist/test/').replace(/\.ts$/, '.js');

/** The files of one folder share a process. A file that starts clusters has its own process. */
const groups = groupBy(files, file => (/^test\/e2e\/[^/]+$|^clusters\//.test(file) ? file : dirname(file)));

/** These groups take longest, so they start first. */
const slowest = /contracts|scenarios$|recording$|commands|cli$|pipelines$|e2e\/(kind|pipelines|run-kind-cluster)\./;

const jobs: (readonly [name: string, command: string, ...args: string[]])[] = [...groups]
  .toSorted(([a], [b]) => Number(slowest.test(b)) - Number(slowest.test(a)))
  .map(([name, group]) => [name, process.execPath, 'dist/test/run/files.js', ...group.map(compiled)]);
if (isWhole)
  jobs.push(
    ['lint', 'npm', 'run', '-s', 'lint'],
    ['generated files', process.execPath, 'dist/scripts/generate.js', '--check'],
  );

let [passed, failed] = [0, 0];

/** Runs a job, prints its result, and returns its standard output. */
async function run([name, command, ...args]: (typeof jobs)[number]): Promise<string> {
  const isTap = args[0] === 'dist/test/run/files.js';
  const env = { ...process.env, TAP_TIMEOUT: '1800', ...(isWhole && isTap && { NODE_V8_COVERAGE: 'coverage/tmp' }) };
  const began = Date.now();
  const [error, stdout, stderr] = await new Promise<[Error | null, string, string]>(resolve => {
    execFile(command, args, { env, maxBuffer: 2 ** 29 }, (...ended) => resolve(ended));
  });
  const results = resultsOf(isTap ? stdout : '');
  if (error && results.failures.length === 0) results.failures.push(`${stdout.slice(-5_000)}${stderr.slice(-5_000)}`);
  passed += results.passed;
  failed += results.failures.length;
  const summary = `${results.failures.length > 0 ? '✘' : '✔'} ${name} (${Math.round((Date.now() - began) / 1000)}s)`;
  process.stdout.write(`${[summary, ...results.failures, ...new Set(results.leftOut)].join('\n')}\n`);
  return stdout;
}

if (isWhole) rmSync('coverage', { recursive: true, force: true });
// With a third job, etcd of a test cluster times out on two cores.
const workers = Array.from({ length: isE2e ? 2 : availableParallelism() }, async () => {
  for (let job = jobs.shift(); job; job = jobs.shift()) await run(job);
});
await Promise.all(workers);
if (isWhole) process.stdout.write(await run(['coverage', process.execPath, 'node_modules/c8/bin/c8.js', 'report']));
process.stdout.write(`${passed} passed, ${failed} failed\n`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
