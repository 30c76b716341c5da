import { execFile } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t, { type Test } from 'tap';
import { packageRoot } from '../../src/package-root.ts';
import { missing, startApiServer } from './api-server.ts';
import { needs } from './needs.ts';

const broken = join(packageRoot, 'clusters/examples/broken-shop');
const pages = ['baseline', 'first-run', 'permissions', 'recordings', 'reports', 'waivers', 'writing-a-check'];

/** The programs that the pages call. Npm installs nothing: the package is a link to this folder. */
const programs: Readonly<Record<string, string>> = {
  kubefault: `exec '${process.execPath}' '${packageRoot}/dist/src/cli/main.js' "$@"`,
  npx: `case $1 in
  kubefault) exec "$@" ;;
  tsc) shift; exec '${process.execPath}' '${packageRoot}/node_modules/typescript/bin/tsc' "$@" ;;
esac`,
  npm: `[ "$1" = install ] || exit 0
mkdir -p node_modules && ln -s '${packageRoot}' node_modules/kubefault && echo '{}' > package.json`,
};

/** The commands in the `sh` blocks of a page. A command can have several lines. */
const commandsOf = (page: string): readonly string[] =>
  [...readFileSync(join(packageRoot, `docs/${page}.md`), 'utf8').matchAll(/^```sh\n(.*?)^```$/gms)].flatMap(
    ([, block = '']) =>
      block
        .replaceAll('\\\n', '')
        .split('\n')
        .map(line => line.replace(/(^|\s)#.*/, '').trim())
        .filter(Boolean),
  );

/** Runs the commands of a page one after another in an empty folder. Returns those that end with an error. */
async function failedCommands(t: Test, page: string, kubeconfig: string): Promise<readonly string[]> {
  const folder = t.testdir({ bin: programs, empty: {} });
  for (const name of Object.keys(programs)) {
    const path = join(folder, 'bin', name);
    writeFileSync(path, `#!/bin/sh\n${readFileSync(path, 'utf8')}\n`);
    chmodSync(path, 0o755);
  }
  const lines = commandsOf(page).map(command => {
    // This command ends only when the cluster is healthy.
    const limited = command.includes('--watch') ? `timeout --signal INT 10 ${command}` : command;
    // 1 and 3 are verdicts of kubefault. `timeout` ends with 124.
    const accepted = /^(npx )?kubefault (run|doctor|report)/.test(command) ? '0|1|3|124' : '0';
    return `{ ${limited}; } > /dev/null 2> error; case $? in ${accepted}) ;; *) echo ${quoted(command)}; cat error ;; esac`;
  });
  const script = ['set -o pipefail', ...lines].join('\n');
  const env = {
    PATH: `${join(folder, 'bin')}:${process.env['PATH']}`,
    HOME: folder,
    KUBECONFIG: kubeconfig,
    KUBEFAULT_SETTLE: '0s',
  };
  const options = { cwd: join(folder, 'empty'), env, maxBuffer: 1 << 26 };
  const { stdout } = await promisify(execFile)('bash', ['-c', script], options);
  return stdout.split('\n').filter(Boolean);
}

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

t.test('the commands of the docs work, in their order and in an empty folder', async t => {
  if (missing) return needs(t, missing);
  t.setTimeout(600_000);
  const api = await startApiServer();
  t.teardown(api.stop);
  const lists = readdirSync(broken).filter(name => name.endsWith('.json') && name !== 'version.json');
  await api.store(lists.flatMap(name => JSON.parse(readFileSync(join(broken, name), 'utf8')).items));
  for (const page of pages) t.same(await failedCommands(t, page, api.kubeconfig('admin')), [], page);
});
