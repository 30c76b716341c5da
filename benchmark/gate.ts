/** `npm run benchmark:gate -- --pods 15000 --small --wait 600`: what a gate costs. See README.md beside this file. */
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { packageRoot } from '../src/package-root.ts';
import { countingProxy } from '../test/e2e/counting-proxy.ts';
import type { KubernetesObject } from '../test/healthy/kubernetes-object.ts';
import { forRealServer } from './compare.ts';
import { listed } from './expected-requests.ts';
import { type Measured, measure } from './measure.ts';
import { measureK8sgpt } from './measure-k8sgpt.ts';
import { startRealServer } from './real-server.ts';

const { values } = parseArgs({
  options: {
    pods: { type: 'string', default: '15000' },
    small: { type: 'boolean', default: false },
    wait: { type: 'string', default: '600' },
  },
});
const [runs, namespace] = [5, 'team-00001'];

/** Pods as plain manifests give them: without managed fields, environment and security context. */
const small = (object: KubernetesObject): KubernetesObject =>
  JSON.parse(JSON.stringify(object), (key, value) =>
    object.metadata.namespace?.startsWith('team-') && /^(managedFields|env|securityContext|volumeMounts)$/.test(key)
      ? undefined
      : value,
  );

const server = await startRealServer(Number(values.pods), values.small ? small : undefined);
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

async function look(exit: number, ...args: readonly string[]): Promise<Measured> {
  const own = args.includes('--kubeconfig') ? [] : ['--kubeconfig', server.kubeconfig, '--settle', '0s'];
  const all = ['run', '--no-config', '--profile', 'all', '-q', '-o', 'json', ...forRealServer, ...own, ...args];
  const run = await measure(join(packageRoot, 'dist/src/cli/main.js'), all);
  if (run.code !== exit)
    throw new Error(`expected exit code ${exit}, found ${run.code}: ${run.stderr}${JSON.parse(run.stdout).reasons}`);
  return run;
}

const floor = (): Promise<Measured> =>
  measure(join(import.meta.dirname, 'floor.js'), [server.kubeconfig, ...listed(server.counts)]);

/** The median ratio of wall times. The first pair warms up. */
async function ratio(run: () => Promise<Measured>, base: () => Promise<Measured>): Promise<string> {
  const pairs: (readonly [Measured, Measured])[] = [];
  for (let i = 0; i <= runs; i++) pairs.push([await run(), await base()]);
  const ratios = pairs.slice(1).map(([a, b]) => a.wall / b.wall);
  return `${ratios.toSorted((a, b) => a - b)[Math.floor(runs / 2)]?.toFixed(2)}, ${Math.round(pairs.at(-1)?.[0].rss ?? 0)} MiB`;
}

async function ofK8sgpt(): Promise<string> {
  const measured = await measureK8sgpt(server.kubeconfig);
  return measured
    ? `; k8sgpt: ${(measured.wall / (await floor()).wall).toFixed(1)}, ${Math.round(measured.rss ?? 0)} MiB`
    : '';
}

/** One Pod waits for its containers, as in a rollout. Then it becomes Ready. */
async function waiting(): Promise<void> {
  const proxy = await countingProxy(server.kubeconfig, join(dirname(server.kubeconfig), 'proxy'));
  const throughProxy = ['--kubeconfig', join(dirname(server.kubeconfig), 'proxy')];
  try {
    const once = await look(0, ...throughProxy, '--settle', '0s');
    const bytesOfLook = proxy.bytes();
    const pods = `/api/v1/namespaces/${namespace}/pods`;
    const [{ metadata, status }] = (await server.admin('GET', `${pods}?limit=1`)).items;
    const write = (changed: object): Promise<unknown> =>
      server.admin('PATCH', `${pods}/${metadata.name}/status`, { status: changed });
    const end = new Date(Date.now() + 1000 * Number(values.wait)).toISOString();
    // The grace begins at this time, so that the problem stays young for the whole wait.
    await write({ conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: `${end.slice(0, 19)}Z` }] });
    const running = look(0, ...throughProxy, '--settle', '30m');
    await sleep(1000 * Number(values.wait));
    await write(status);
    const readyAt = performance.now();
    const { rss } = await running;
    const delay = (performance.now() - readyAt) / 1000;
    const bytes = (proxy.bytes() - bytesOfLook) / bytesOfLook;
    print(
      `waiting ${values.wait} s, against one look: bytes ${bytes.toFixed(2)}, memory ${(rss / once.rss).toFixed(2)}`,
    );
    print(`from Ready to exit code 0: ${delay.toFixed(1)} s`);
  } finally {
    proxy.close();
  }
}

try {
  print(`Pods of ${(server.podBytes / Number(values.pods) / 1024).toFixed(1)} KiB`);
  await waiting();
  print(`one look, against the floor: ${await ratio(() => look(0), floor)}${await ofK8sgpt()}`);
  print(
    `one namespace, against one look: ${await ratio(
      () => look(0, '-n', namespace),
      () => look(0),
    )}`,
  );
  const { items: namespaces } = await server.admin('GET', '/api/v1/namespaces');
  for (const { metadata } of namespaces.filter(({ metadata }: KubernetesObject) => metadata.name.startsWith('team-')))
    await server.admin('DELETE', `/api/v1/namespaces/${metadata.name}/serviceaccounts`);
  print(
    `one look with a finding on each workload, against the floor: ${await ratio(() => look(1), floor)}${await ofK8sgpt()}`,
  );
} finally {
  await server.stop();
}
