import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { clusterOf } from '../../benchmark/cluster/cluster.ts';
import { apiVersionIn, kinds } from '../../benchmark/recorded-cluster.ts';
import builtin from '../../checks/index.ts';
import { ConfigMap } from '../../src/resources/index.ts';
import { Evidence } from '../../src/runner/collect.ts';
import { parseOptions } from '../../src/runner/parse-options.ts';
import { plan } from '../../src/runner/plan.ts';
import { register } from '../../src/runner/registry.ts';
import { run } from '../../src/runner/run.ts';
import { defineCheck } from '../../src/sdk/define-check.ts';
import { defaultSettings } from '../../src/sdk/settings.ts';
import { openLive } from '../../src/sources/live/live.ts';
import { random } from '../random.ts';
import { runKubefault } from '../run-kubefault.ts';
import { missing, startApiServer } from './api-server.ts';
import { countingProxy } from './counting-proxy.ts';
import { needs } from './needs.ts';

/** Keeps a run waiting while a ConfigMap `hold` exists. */
const hold = defineCheck({
  version: 1,
  title: 'No ConfigMap holds the run',
  severity: 'low',
  profile: 'workloads',
  reference: 'https://kubernetes.io/docs/',
  subject: ConfigMap,
  messages: {},
  examine({ metadata }, { cannotTell }) {
    if (metadata.name === 'hold') cannotTell('holds the run', { since: metadata.creationTimestamp ?? '', grace: '0s' });
  },
});
const registered = register([builtin, { name: 'test', version: '1.0.0', sdk: 1, checks: { 'run/hold': hold } }]);
const team = 'team-00001';

async function suite(): Promise<void> {
  t.setTimeout(600_000);
  const api = await startApiServer({ args: ['--service-cluster-ip-range=10.96.0.0/12'] });
  t.teardown(api.stop);
  const objects = [...clusterOf(450)]
    .flatMap(lists => Object.entries(lists))
    .filter(([path]) => !/apiservices|metrics/.test(path))
    .flatMap(([path, made]) =>
      made.map(object => ({ path, ...object, apiVersion: apiVersionIn(path), kind: kinds[path] ?? '' })),
    );
  await api.store(objects.map(object => ({ ...object, path: undefined })));
  const kubeconfig = join(dirname(api.kubeconfig('admin')), 'proxy');
  const proxy = await countingProxy(api.kubeconfig('admin'), kubeconfig);
  t.teardown(proxy.close);
  const configMaps = `/api/v1/namespaces/${team}/configmaps`;
  const lists = (): number => proxy.asked.filter(request => request.includes('/pods?limit')).length;

  /** Runs all checks. With `meanwhile`, the run waits until that function has ended. */
  async function look(meanwhile?: () => Promise<unknown>, options: any = {}) {
    const { signal } = new AbortController();
    const source = await openLive({ kubeconfig, timeout: 10_000, userAgent: 'test', signal, wait: async () => {} });
    const { checks = [], namespaces, isFrugal = true } = options;
    const skip = ['access/api-server-cert-*', 'control-plane/api-server-*'].filter(() => checks.length === 0);
    const planned = plan(registered, { checks, skip, profile: 'all', namespaces, allowed: new Set(['api', 'events']) });
    if (meanwhile) await api.admin('POST', configMaps, { metadata: { name: 'hold' } });
    const events: any[] = [];
    let changing: Promise<unknown> | undefined;
    for await (const event of run({
      plan: planned,
      source,
      namespaces,
      evidence: new Evidence(source, planned, namespaces, isFrugal),
      settings: defaultSettings,
      optionsOf: ({ check }) => parseOptions(check, undefined),
      bundle: [],
      failOn: 'never',
      grace: 0,
      settle: meanwhile ? 120_000 : 0,
      timeout: 60_000,
    })) {
      events.push(event);
      if (event.type === 'settle')
        changing ??= sleep(500)
          .then(meanwhile)
          .then(() => api.admin('DELETE', `${configMaps}/hold`));
    }
    await changing;
    await source.close();
    const results = events.flatMap(({ result }) => result ?? []);
    const said = results.map(({ check, verdict, examined, skipped, findings }) =>
      JSON.stringify([check.id, verdict, examined, skipped, findings.map(({ id, count }: any) => [id, count])]),
    );
    return { said, end: events.at(-1) };
  }

  /** Deletes or changes one object. The API server may refuse a change. */
  async function change(next: () => number): Promise<void> {
    const pick = <T>(list: readonly T[]): T => list[Math.floor(next() * list.length)] as T;
    const kind = pick([
      'Pod',
      'Pod',
      'Node',
      'Service',
      'EndpointSlice',
      'ConfigMap',
      'ServiceAccount',
      'Deployment',
      'PersistentVolumeClaim',
    ]);
    const { path, metadata } = pick(objects.filter(object => object.kind === kind));
    const inNamespace = metadata.namespace ? path.replace(/\/\w+$/, `/namespaces/${metadata.namespace}$&`) : path;
    const url = `${inNamespace}/${metadata.name}`;
    const conditions = [{ type: 'Ready', status: pick(['True', 'False']), lastTransitionTime: '2026-01-01T00:00:00Z' }];
    const [method, suffix, body] = pick<readonly [string, string, object]>([
      ['DELETE', '', { gracePeriodSeconds: 0 }],
      ['PATCH', '/status', { status: { conditions } }],
      ['PATCH', '', { metadata: { labels: { 'app.kubernetes.io/name': pick(['app-1', 'other']) } } }],
    ]);
    await api.admin(method, `${url}${suffix}`, body).catch(() => {});
  }

  const changes = (seed: number, trouble: (next: () => number) => unknown) => async () => {
    const next = random(seed * 7919);
    for (let i = 0; i < 40; i++) {
      await change(next);
      await trouble(next);
      await sleep(200 * next());
    }
  };

  await t.test('a run that waits lists once, and ends like a fresh run', async t => {
    const [before, listed] = [await look(), lists()];
    const { said } = await look(changes(1, () => {}));
    t.equal(lists() - listed, 1);
    t.notSame(said, before.said);
    t.same(said, (await look()).said);
  });

  await t.test('cut connections and compactions lose no change', async t => {
    for (const seed of [2, 3]) {
      const trouble = async (next: () => number): Promise<void> => {
        if (next() > 0.1) return;
        proxy.cut();
        await change(next);
        if (seed === 3) await api.compact().catch(() => {});
      };
      t.same((await look(changes(seed, trouble))).said, (await look()).said, `seed ${seed}`);
    }
  });

  await t.test('a watch that has died without a sign hides nothing', async t => {
    const { said } = await look(async () => {
      proxy.freeze(/services\?watch/);
      const service = { metadata: { name: 'typo' }, spec: { selector: { app: 'typo' }, ports: [{ port: 80 }] } };
      await api.admin('POST', `/api/v1/namespaces/${team}/services`, service);
    });
    t.match(said.join(), `Service ${team}/typo`);
  });

  await t.test('if a list can neither be watched nor read again, the run does not pass', async t => {
    const checks = ['test:run/hold', 'service/selector-matches-no-pods'];
    const { end } = await look(
      async () => {
        proxy.refuses = [/\/services\?/, 503];
        proxy.cut();
      },
      { checks },
    );
    proxy.refuses = undefined;
    t.match(end, { exit: 3, reasons: [/may have missed changes/] });
  });

  await t.test('a role without the verb watch gets the same answer', async t => {
    proxy.refuses = [/watch=true/, 403];
    const asked = proxy.asked.length;
    t.equal((await look(() => sleep(3_000))).end.exit, (await look()).end.exit);
    proxy.refuses = undefined;
    t.equal(proxy.asked.slice(asked).filter(request => request.includes('configmaps?watch')).length, 1);
  });

  await t.test('-n gives the same answer without the lists of all namespaces', async t => {
    const namespaces = [team];
    t.same(
      (
        await look(
          changes(4, () => {}),
          { namespaces },
        )
      ).said,
      (await look(undefined, { namespaces, isFrugal: false })).said,
    );
    const asked = proxy.asked.length;
    await look(undefined, { namespaces, checks: ['service/no-ready-endpoints', 'workload/crash-loop-back-off'] });
    t.notMatch(proxy.asked.slice(asked).join(), '/api/v1/pods?');
  });

  await t.test('--watch lists once, and ends after the repair', async t => {
    await api.admin('POST', '/api/v1/namespaces', { metadata: { name: 'shop' } });
    const account = '/api/v1/namespaces/shop/serviceaccounts';
    const template = {
      metadata: { labels: { app: 'cart' } },
      spec: { containers: [{ name: 'cart', image: 'localhost:1/cart' }] },
    };
    const spec = { selector: { matchLabels: { app: 'cart' } }, template };
    await api.admin('POST', '/apis/apps/v1/namespaces/shop/deployments', { metadata: { name: 'cart' }, spec });
    const asked = proxy.asked.length;
    const count = (text: string): number => proxy.asked.slice(asked).filter(request => request.includes(text)).length;
    const flags = ['--no-config', '--kubeconfig', kubeconfig, '-n', 'shop', '--grace', '0s', '--watch'];
    const running = runKubefault(['run', 'access/service-account-missing', ...flags]);
    while (count('serviceaccounts?watch') === 0) await sleep(100);
    await api.admin('POST', account, { metadata: { name: 'default' } });
    t.match(await running, { exit: 0, stdout: /BLOCKED.*OK/s });
    t.equal(count('serviceaccounts?limit'), 1);
  });
}

if (missing) needs(t, missing);
else await suite();
