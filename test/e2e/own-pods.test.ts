import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { NodeCertificates, NodeSettings } from '../../src/documents/index.ts';
import { packageRoot } from '../../src/package-root.ts';
import { Node } from '../../src/resources/node.ts';
import { machineOf } from '../../src/sdk/node-machines.ts';
import { openLive } from '../../src/sources/live/live.ts';
import { runKubefault } from '../run-kubefault.ts';
import { type KindCluster, lackingForKind, withKindCluster } from './kind-cluster.ts';
import { needs } from './needs.ts';
import { nodeImage } from './pipelines/node-image.ts';

const missing = await lackingForKind();

async function suite(t: Test, { kubeconfig, kubectl, onNode }: KindCluster): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'kubefault-test-'));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  const image = await nodeImage();
  mkdirSync(join(folder, 'bin'));
  const withoutDocker = { PATH: join(folder, 'bin') };
  const judge = ['run', '--no-config', '-q', '--reproducible', '--settle', '0s', '-o', 'json'];
  const network = ['service/*', 'dns/*', 'network/*', '--allow', 'probe'];
  const machines = ['node/*', 'kube-proxy/*', '--allow', 'node-access'];

  /** Runs checks as a user of the cluster. */
  const look = async (
    args: readonly string[],
    { user = kubeconfig, env = {} }: { readonly user?: string; readonly env?: Readonly<Record<string, string>> } = {},
  ): Promise<any> => {
    const { exit, stdout, stderr } = await runKubefault([...judge, '--kubeconfig', user, ...args], { env });
    if (!stdout.startsWith('{')) throw new Error(`no report: ${stderr}`);
    return { exit, text: stdout, ...JSON.parse(stdout) };
  };
  /** Why a run does not pass, for the message of an assertion. */
  const reasonsOf = ({ checks, reasons }: any): string =>
    JSON.stringify([reasons, ...checks.flatMap(({ findings, undecided }: any) => [...findings, ...undecided])]);
  const gapsOf = ({ checks }: any): readonly any[] => checks.flatMap(({ gaps = [] }: any) => gaps);
  /** What is left in the namespaces of kubefault, once the server has removed what is being deleted. */
  const leftovers = async (what = 'jobs,pods'): Promise<string> => {
    for (let i = 0; i < 120; i++) {
      const found = await kubectl(['get', what, '-A', '-l', 'app.kubernetes.io/managed-by=kubefault', '-o', 'name']);
      if (found.trim() === '') return '';
      await sleep(1_000);
    }
    return await kubectl(['get', what, '-A', '-l', 'app.kubernetes.io/managed-by=kubefault', '-o', 'name']);
  };
  /** A kubeconfig for a ServiceAccount with these roles. */
  const account = async (name: string, manifests: string): Promise<string> => {
    await kubectl(['apply', '-f', '-'], manifests);
    await kubectl(['create', 'serviceaccount', name]);
    for (const namespace of ['kubefault-probes', 'kubefault-node-access'])
      if (manifests.includes(`namespace: ${namespace}`))
        await kubectl([
          'create',
          'rolebinding',
          name,
          '-n',
          namespace,
          '--role',
          name,
          `--serviceaccount=default:${name}`,
        ]);
    await kubectl(['create', 'clusterrolebinding', name, '--clusterrole', name, `--serviceaccount=default:${name}`]);
    const token = (await kubectl(['create', 'token', name])).trim();
    const { clusters } = JSON.parse(await kubectl(['config', 'view', '--raw', '-o', 'json']));
    const file = join(folder, `${name}.json`);
    const context = { name, context: { cluster: clusters[0].name, user: name } };
    const users = [{ name, user: { token } }];
    writeFileSync(file, JSON.stringify({ clusters, users, contexts: [context], 'current-context': name }));
    return file;
  };

  await t.test('with everything allowed, a healthy cluster passes, and so does its recording', async t => {
    const everything = 'probe,node-access,node-proxy,metrics,exec,secrets';
    const recording = join(folder, 'all.tar.gz');
    const args = ['--profile', 'all', '--allow', everything, '--probe-image', image];
    // CoreDNS has just started, and looks for a loop for half a minute.
    const without = ['--skip', 'dns/coredns-loop-detected'];
    const live = await look([...args, ...without, '--record', recording]);
    t.equal(live.exit, 0, reasonsOf(live));
    t.same(gapsOf(live), []);
    const replayed = await runKubefault([
      ...judge.filter(flag => !['--settle', '0s'].includes(flag)),
      '--profile',
      'all',
      ...without,
      '--snapshot',
      recording,
    ]);
    t.equal(replayed.stdout, live.text);
    t.equal(await leftovers('namespaces'), '', 'nothing is left');
  });

  await t.test('without --probe-image, the Pods run the official image of Node.js', async t => {
    // The Nodes get an image with that name, so that they pull nothing.
    const rename = `ctr -n k8s.io images tag docker.io/${image} docker.io/library/node:22-slim`;
    for (const node of ['control-plane', 'worker', 'worker2']) await onNode(node, rename);
    const result = await look([...network], { env: withoutDocker });
    t.equal(result.exit, 0, reasonsOf(result));
  });

  await t.test('if the image cannot be pulled, the report says how to name another image', async t => {
    const result = await look([...network, '--probe-image', 'localhost:1/node:22']);
    t.equal(result.exit, 3);
    t.match(JSON.stringify(result.checks), /--probe-image .*--probe-pull-secret/);
  });

  await t.test('the printed role is enough, and a smaller role is a gap', async t => {
    const print = async (name: string, allow: string): Promise<string> =>
      (await runKubefault(['rbac', '--no-config', '-A', '--name', name, '--allow', allow])).stdout;
    t.equal(await leftovers('namespaces'), '');
    const gate = await account('gate', await print('gate', 'probe,node-access,privileged-pods'));
    const result = await look([...network, '--probe-image', image], { user: gate });
    t.equal(result.exit, 0, reasonsOf(result));
    t.equal(await leftovers(), '');

    const poor = await account('poor', await print('poor', 'logs'));
    const refused = await look([...network, '--probe-image', image], { user: poor });
    t.equal(refused.exit, 3);
    t.match(gapsOf(refused)[0], {
      reason: 'forbidden',
      detail: /cannot create resource "pods"/,
      remedy: /kubefault rbac/,
    });

    // Without docker, only a Pod can read a Node.
    const env = withoutDocker;
    const consent = await look([...machines], { user: gate, env });
    t.equal(consent.exit, 3, 'node-access alone starts no privileged Pod');
    const byPods = await look([...machines, '--allow', 'privileged-pods', '--probe-image', image], { user: gate, env });
    const byDocker = await look([...machines]);
    const verdicts = ({ checks }: any): unknown => checks.map(({ check, verdict }: any) => [check.id, verdict]);
    t.same(verdicts(byPods), verdicts(byDocker), 'Pods and docker see the same');
    t.equal(byPods.exit, 0, reasonsOf(byPods));
    t.equal(await leftovers(), '');
  });

  await t.test('a Node that is not a kind container is read by one privileged Pod, and only if allowed', async t => {
    const signal = new AbortController().signal;
    const read = async (privilegedPods: boolean): Promise<readonly any[]> => {
      const options = { kubeconfig, timeout: 60_000, userAgent: 'test', signal, probeImage: image, privilegedPods };
      const source = await openLive(options);
      try {
        const { objects } = await source.collect(Node, { keeps: new Set() });
        const machine = machineOf(objects[0] as Node);
        const key = { ...machine, providerID: 'aws:///eu-west-1a/i-1' };
        const answers = await Promise.all(
          [NodeSettings, NodeCertificates].map(document => source.read({ document, key })),
        );
        const jobs = await kubectl(['get', 'jobs', '-n', 'kubefault-node-access', '-o', 'name']).catch(() => '');
        return [machine?.machineID, jobs.split('\n').filter(Boolean).length, ...answers];
      } finally {
        await source.close();
      }
    };
    const [machine, jobs, settings, certificates] = await read(true);
    t.match([settings, certificates], [{ answer: { json: { machine } } }, { answer: { json: { machine } } }]);
    t.equal(jobs, 1);
    t.match(await read(false), [machine, 0, { answer: { status: 403 } }, { answer: { status: 403 } }]);
    t.equal(await leftovers(), '');
  });

  await t.test('after kill -9, the Pods terminate by themselves', async t => {
    const main = join(packageRoot, 'dist/src/cli/main.js');
    const args = [main, ...judge, '--kubeconfig', kubeconfig, ...network, '--probe-image', image];
    const child = spawn(process.execPath, args, { stdio: 'ignore' });
    const running = ['get', 'pods', '-n', 'kubefault-probes', '--field-selector', 'status.phase=Running', '-o', 'name'];
    for (let i = 0; i < 300 && !(await kubectl(running).catch(() => '')).includes('pod/'); i++) await sleep(100);
    child.kill('SIGKILL');
    t.equal(await leftovers(), '');
  });
}

if (missing.length > 0) needs(t, missing.join(', '));
else
  await t.test('Pods of kubefault on a real cluster', { timeout: 900_000 }, t =>
    withKindCluster(`kubefault-test-${randomBytes(3).toString('hex')}`, {}, cluster => suite(t, cluster)),
  );
