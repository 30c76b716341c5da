import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import t from 'tap';
import { parse } from 'yaml';
import { report, runKubefault } from '../run-kubefault.ts';
import { missing, startApiServer } from './api-server.ts';
import { needs } from './needs.ts';

const checks = ['workload/custom-resource-*', '--settle', '0s', '--grace', '0s'];
const found = ({ checks }: any) => checks.flatMap(({ findings }: any) => findings.map(({ id }: any) => id));
const expected = [
  'workload/custom-resource-not-ready | HelmRelease default/cart | notReady',
  'workload/custom-resource-reports-failure | Queue cart | fails | shop.example.com',
];

async function suite(): Promise<void> {
  t.setTimeout(300_000);
  const api = await startApiServer();
  t.teardown(api.stop);
  const folder = t.testdir({});
  const as = (user: string) => ['--kubeconfig', api.kubeconfig(user)];
  const rbac = '/apis/rbac.authorization.k8s.io/v1';
  await api.admin('POST', '/api/v1/nodes', {
    metadata: { name: 'worker' },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  for (const [group, version, kind, plural, scope] of [
    ['helm.toolkit.fluxcd.io', 'v2beta2', 'HelmRelease', 'helmreleases', 'Namespaced'],
    ['shop.example.com', 'v3', 'Queue', 'lines', 'Cluster'],
  ]) {
    const versions = [
      { name: 'v1alpha1', served: false, storage: false, schema },
      { name: version, served: true, storage: true, schema },
    ];
    await api.admin('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `${plural}.${group}` },
      spec: { group, scope, names: { kind, plural }, versions },
    });
    const path = `/apis/${group}/${version}/${scope === 'Cluster' ? '' : 'namespaces/default/'}${plural}`;
    const status = { conditions: [{ type: 'Ready', status: 'False', reason: 'Failed' }], outputs: { a: 'planted' } };
    const object = {
      apiVersion: `${group}/${version}`,
      kind,
      metadata: { name: 'cart' },
      spec: { values: { a: 'planted' } },
      status,
    };
    while (!(await api.admin('POST', path, object).catch(() => false))) await sleep(100);
  }

  await t.test('a run finds the kinds in their served versions, and its recording has no other fields', async t => {
    const file = join(folder, 'recording.tar.gz');
    t.same(found(await report([...checks, ...as('admin'), '--record', file])), expected);
    t.same(found(await report([...checks, '--snapshot', file])), expected);
    t.notMatch(gunzipSync(readFileSync(file)).toString(), 'planted');
    const config = join(folder, 'later.yaml');
    writeFileSync(config, 'customResources: [{ group: shop.example.com, kind: Queue, down: [status.outputs.a=x] }]');
    const { stdout } = await runKubefault(['run', '-c', config, '--snapshot', file, ...checks]);
    t.match(stdout, 'status.outputs of every Queue is dropped');
  });

  await t.test('a role without custom kinds gives one note, and rbac --from-cluster grants them', async t => {
    const roleOf = async (...args: string[]) =>
      parse((await runKubefault(['rbac', '--no-config', checks[0] ?? '', ...args])).stdout);
    const known = await roleOf();
    t.match(JSON.stringify(known.rules), '"helmreleases"');
    t.notMatch(JSON.stringify(known.rules), /"\*"|lines/);
    await api.admin('POST', `${rbac}/clusterroles`, {
      ...known,
      rules: [{ apiGroups: [''], resources: ['nodes'], verbs: ['list'] }],
    });
    await api.admin('POST', `${rbac}/clusterrolebindings`, {
      metadata: known.metadata,
      roleRef: { kind: 'ClusterRole', name: 'kubefault' },
      subjects: [{ kind: 'User', name: 'reader' }],
    });
    const untilGranted = async (isGranted: (result: any) => boolean) => {
      for (;;) {
        const result = await report([...checks, ...as('reader')]);
        if (isGranted(result)) return result;
      }
    };
    const refused = await untilGranted(({ reasons }) => !/Ready Node/.test(reasons));
    t.same(refused.reasons, ['no check could examine anything']);
    t.equal((await report([...checks, 'node/not-ready', ...as('reader')])).exit, 0);
    t.match(refused.checks, [{ verdict: 'inconclusive' }, { verdict: 'inconclusive' }]);
    t.match(refused.notes, { length: 1, 0: /may not list customresourcedefinitions.* lines.shop.example.com/ });
    t.match(await runKubefault(['doctor', '--no-config', checks[0] ?? '', ...as('reader')]), {
      exit: 0,
      stdout: /list lines/,
    });

    // The user still may not list the definitions. Discovery names the kinds.
    const { rules } = await roleOf('--from-cluster', ...as('admin'));
    await api.admin('PATCH', `${rbac}/clusterroles/kubefault`, {
      rules: rules.filter(({ apiGroups }: any) => apiGroups[0] !== 'apiextensions.k8s.io'),
    });
    t.same(found(await untilGranted(result => found(result).length > 0)), expected);
  });

  for (const [name, shell, script] of [
    ['sh', 'sh', 'record.sh'],
    ['powershell', 'pwsh', 'record.ps1'],
  ] as const)
    await t.test(`the script for ${name} follows the definitions, or else records the known add-ons`, async t => {
      const { stdout } = await runKubefault([
        'snapshot',
        'script',
        '--no-config',
        '--deny',
        'logs',
        '--shell',
        name,
        checks[0] ?? '',
      ]);
      writeFileSync(join(folder, script), stdout);
      for (const [user, count] of [
        ['admin', 2],
        ['reader', 1],
      ] as const) {
        const recording = join(folder, `${name}-${user}`);
        const env = { ...process.env, KUBECONFIG: api.kubeconfig(user) };
        const error = await promisify(execFile)(shell, [join(folder, script), recording], { env }).then(
          () => undefined,
          failure => failure,
        );
        if (error?.code === 'ENOENT') return needs(t, shell);
        t.same(found(await report([...checks, '--snapshot', recording])), expected.slice(0, count), user);
      }
    });
}

if (missing) needs(t, missing);
else await suite();
