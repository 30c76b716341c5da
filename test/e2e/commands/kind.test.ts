import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { type Ended, runKubefault } from '../../run-kubefault.ts';

/** Stands in for kind: writes down what it was asked for, and knows one cluster. */
const kind = `#!/bin/sh
echo "$@" >> "$(dirname "$0")/asked"
case "$*" in
  *--config*) cat > "$(dirname "$0")/config" ;;
esac
case "$1 $2" in
  "get clusters") echo dev ;;
  "create cluster") for last; do [ "$before" = --kubeconfig ] && echo made > "$last"; before=$last; done ;;
esac
`;

function machine(t: Test): { run: (...args: string[]) => Promise<Ended>; asked: () => string[]; folder: string } {
  const folder = t.testdir({
    kind,
    docker: '#!/bin/sh\n',
    asked: '',
    'cluster.yaml': 'kind: Cluster\n',
    'app.tar': 'an archive',
  });
  for (const tool of ['kind', 'docker']) chmodSync(join(folder, tool), 0o755);
  const PATH = `${folder}:${dirname(process.execPath)}:/usr/bin:/bin`;
  return {
    folder,
    run: (...args) => runKubefault(['kind', ...args], { cwd: folder, env: { PATH, HOME: folder } }),
    asked: () =>
      readFileSync(join(folder, 'asked'), 'utf8')
        .split('\n')
        .filter(line => !/^(get|delete|$)/.test(line)),
  };
}

t.test('up creates a cluster, and writes a kubeconfig only on request', async t => {
  const { run, asked, folder } = machine(t);
  const { exit, stdout } = await run('up', '--name', 'mine', '--image', 'kindest/node:v1.34.3', '--wait', '0s');
  t.equal(exit, 0);
  t.equal(stdout, 'cluster mine is ready: kubefault run --kind-cluster mine\n');
  const [create = ''] = asked();
  t.match(create, /^create cluster --name mine --kubeconfig \S+ --image kindest\/node:v1\.34\.3 --retain$/);
  const file = join(folder, 'own.kubeconfig');
  const more = await run('up', 'cluster.yaml', '--name', 'other', '--wait', '0s', '--kubeconfig', file);
  t.match(more.stdout, `export KUBECONFIG=${file}\n`);
  t.equal(readFileSync(file, 'utf8'), 'made\n');
  t.equal(readFileSync(join(folder, 'config'), 'utf8'), 'kind: Cluster\n', 'the definition goes to kind as it is');
});

t.test('errors are printed with a hint', async t => {
  const { run, asked } = machine(t);
  const cases: readonly [readonly string[], number, RegExp][] = [
    [['up', '--name', 'dev'], 3, /cluster dev already exists\n.*choose another name/],
    [['up', '--name', 'Bad_Name'], 3, /"Bad_Name" is not a valid cluster name\n.*lower-case/],
    [['up', 'missing.yaml'], 2, /missing\.yaml cannot be read: no such file or directory\n/],
    [['up', '--wait', 'soon'], 2, /--wait takes a duration such as 90s or 1h30m, found "soon"/],
    [['load'], 2, /missing required argument 'image'/],
  ];
  for (const [args, exit, said] of cases) {
    const ended = await run(...args);
    t.equal(ended.exit, exit, args.join(' '));
    t.match(ended.stderr, said);
    t.notMatch(ended.stderr, /\n {4}at /, 'no stack');
  }
  t.same(asked(), [], 'and nothing was made');
});

t.test('load accepts images and archives', async t => {
  const { run, asked } = machine(t);
  t.equal((await run('load', 'shop/web:2', 'app.tar', '--name', 'dev')).exit, 0);
  t.same(asked(), ['load docker-image --name dev -- shop/web:2', 'load image-archive --name dev -- app.tar']);
});

t.test('down deletes a cluster, and reports if the cluster did not exist', async t => {
  const { run } = machine(t);
  t.match(await run('down', '--name', 'dev'), { exit: 0, stdout: 'cluster dev is deleted\n' });
  t.match(await run('down', '--name', 'prod'), { exit: 0, stdout: 'there is no cluster prod\n' });
});

t.test('a missing kind binary is an error with a hint', async t => {
  const { folder } = machine(t);
  writeFileSync(join(folder, 'kind'), '');
  chmodSync(join(folder, 'kind'), 0o644);
  const ended = await runKubefault(['kind', 'up'], { env: { PATH: t.testdir({ empty: {} }) } });
  t.equal(ended.exit, 3);
  t.match(ended.stderr, /command not found: kind\n.*install kind/);
});

t.test('a run on an unknown kind cluster lists the existing clusters', async t => {
  const { folder } = machine(t);
  const PATH = `${folder}:/usr/bin:/bin`;
  const ended = await runKubefault(['run', '--no-config', '--kind-cluster', 'prod'], { env: { PATH } });
  t.equal(ended.exit, 2);
  t.match(
    ended.stderr,
    /prod is neither a file nor a kind cluster; existing clusters: dev\n.*kubefault kind up --name prod/,
  );
  const both = await runKubefault(['run', '--no-config', '--kind-cluster', 'dev', '--context', 'x'], { env: { PATH } });
  t.equal(both.exit, 2);
  t.match(both.stderr, /'--kind-cluster \[name\|file\]' cannot be used with option '--context <name>'/);
});
