/** On a kind cluster, each rehearsal predicts a harm, and then the real change causes this harm. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import t from 'tap';
import { runKubefault } from '../run-kubefault.ts';
import { type KindCluster, lackingForKind, withKindCluster } from './kind-cluster.ts';
import { needs } from './needs.ts';

const run = promisify(execFile);
const oldScheduler = join(process.env['KUBEFAULT_KUBERNETES_1_33'] ?? '', 'kube-scheduler');
const missing = [
  ...(await lackingForKind()),
  ...(existsSync(oldScheduler) ? [] : ['kube-scheduler 1.33 in the folder that KUBEFAULT_KUBERNETES_1_33 names']),
];

function workload(kind: string, app: string, replicas: number, spec: object = {}, container: object = {}): string {
  const containers = [{ name: app, image: 'busybox:1.35.0', command: ['sleep', '86400'], ...container }];
  const tolerations = ['unreachable', 'not-ready'].map(state => ({
    key: `node.kubernetes.io/${state}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 5,
  }));
  const template = {
    metadata: { labels: { app } },
    spec: { containers, tolerations, terminationGracePeriodSeconds: 1, ...spec },
  };
  const selector = { matchLabels: { app } };
  return JSON.stringify({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: app },
    spec: { replicas, selector, template },
  });
}

async function suite({ name, kubeconfig, kubectl, onNode }: KindCluster): Promise<void> {
  const folder = t.testdir({});
  const [worker, worker2] = [`${name}-worker`, `${name}-worker2`];
  const eventually = async (what: string, step: () => Promise<boolean>): Promise<void> => {
    for (const deadline = Date.now() + 240_000; !(await step().catch(() => false)); await sleep(1_000))
      if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`);
  };
  /** The Pods of the workloads: `cart Ready`, `cart Unschedulable`. */
  const states = async (): Promise<readonly string[]> =>
    JSON.parse(await kubectl(['get', 'pods', '-o', 'json']))
      .items.map(({ metadata, status }: any) => {
        const [scheduled, ready] = ['PodScheduled', 'Ready'].map(type =>
          status.conditions?.find((c: any) => c.type === type),
        );
        const waiting = status.containerStatuses?.[0]?.state.waiting?.reason;
        const state = metadata.deletionTimestamp
          ? 'Terminating'
          : ready?.status === 'True'
            ? 'Ready'
            : (waiting ?? scheduled?.reason);
        return `${metadata.labels.app} ${state}`;
      })
      .toSorted();
  const becomes = (...wanted: string[]) =>
    eventually(wanted.join(', '), async () => String(await states()) === String(wanted));
  const createOn = async (node: string, other: string, ...workloads: string[]): Promise<void> => {
    await kubectl(['cordon', other]);
    await kubectl(['uncordon', node]);
    await kubectl(['apply', '-f', '-'], workloads.join('\n'));
    await eventually(
      'Ready Pods',
      async () => (await states()).filter(state => state.endsWith('Ready')).length === workloads.length,
    );
    await kubectl(['uncordon', other]);
  };

  // The rehearsals have only the rights that kubefault prints for them.
  await kubectl(
    ['apply', '-f', '-'],
    (await runKubefault(['rbac', 'rehearse', '--no-config', '--allow', 'secrets'])).stdout,
  );
  await kubectl(['create', 'serviceaccount', 'kubefault']);
  await kubectl([
    'create',
    'clusterrolebinding',
    'kubefault',
    '--clusterrole=kubefault',
    '--serviceaccount=default:kubefault',
  ]);
  const config = JSON.parse(await kubectl(['config', 'view', '--raw', '-o', 'json']));
  config.users[0].user = { token: (await kubectl(['create', 'token', 'kubefault'])).trim() };
  const asReader = ['--no-config', '--kubeconfig', join(folder, 'kubeconfig')];
  writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(config));
  const rehearse = async (...args: string[]): Promise<any> => {
    const { stdout, stderr } = await runKubefault(['rehearse', ...args, ...asReader, '-q', '-o', 'json']);
    const report = JSON.parse(stdout || stderr);
    const findings = report.checks.flatMap(({ findings }: any) => findings);
    const ours = findings.filter(({ on }: any) => on.namespace === 'default');
    return { ...report, findings, said: ours.map(({ on, message }: any) => `${on.name} ${message}`).toSorted() };
  };

  await t.test('doctor accepts the printed role, and a new cluster can be drained and upgraded', async t => {
    t.match(await runKubefault(['doctor', 'rehearse', ...asReader]), { exit: 0 });
    t.match(await rehearse('drain', worker), { exit: 0 });
    t.match(await rehearse('upgrade', '1.35'), { exit: 0, rehearsal: { steps: { length: 4 } } });
  });

  await t.test('a drain succeeds, and two workloads do not come back', async t => {
    await kubectl(['label', 'node', worker, 'disk=ssd']);
    await kubectl(['create', 'secret', 'generic', 'mail']);
    await createOn(
      worker,
      worker2,
      workload('Deployment', 'cart', 1),
      workload('Deployment', 'mail', 1, {}, { envFrom: [{ secretRef: { name: 'mail' } }] }),
      workload('Deployment', 'search', 1, { nodeSelector: { disk: 'ssd' } }),
    );
    await kubectl(['delete', 'secret', 'mail']);
    const [recording, page] = [join(folder, 'recording.tar.gz'), join(folder, 'page.html')];
    const { exit, said, rehearsal } = await rehearse(
      'drain',
      '-l',
      'disk=ssd',
      '--allow',
      'secrets',
      '-r',
      `html=${page}`,
    );
    t.same([exit, said], [1, ['cart interrupted', 'mail interrupted', 'mail staysShort', 'search staysShort']]);
    t.equal(rehearsal.moves.find(({ pod }: any) => pod.name.startsWith('cart')).to, worker2);
    t.match(readFileSync(page, 'utf8'), /default\/search-.*no Node/);
    t.match(await rehearse('drain', worker, '--surge'), { exit: 0 });

    await runKubefault(['snapshot', 'create', recording, '--no-config', '--kubeconfig', kubeconfig]);
    const replayed = await runKubefault(['rehearse', 'drain', worker, '--no-config', '--snapshot', recording]);
    t.match(replayed, { exit: 1, stdout: 'Deployment default/search: stays short' });

    await kubectl(['drain', worker, '--ignore-daemonsets', '--delete-emptydir-data']);
    await becomes('cart Ready', 'mail CreateContainerConfigError', 'search Unschedulable');
    await kubectl(['delete', 'deployments', '--all']);
    await becomes();
  });

  await t.test('after the loss of a Node, a Deployment comes back, and a StatefulSet does not', async t => {
    await createOn(worker2, worker, workload('Deployment', 'cart', 1), workload('StatefulSet', 'db', 1));
    const { exit, said, findings } = await rehearse('loss', worker2);
    t.same([exit, said], [1, ['cart interrupted', 'db down']]);
    t.match(findings.find(({ on }: any) => on.name === 'cart').text, 'for about 1 minute');
    await run('docker', ['kill', worker2]);
    await becomes('cart Ready', 'cart Terminating', 'db Terminating');
  });

  await t.test('kube-scheduler of the target version does not start with a removed feature gate', async t => {
    const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    const image = (await onNode('control-plane', `sed -n 's/ *image: //p' ${manifest}`)).trim();
    const oldImage = image.replace(/:[^:]+$/, ':v1.33.0');
    await run('docker', ['cp', oldScheduler, `${name}-control-plane:/opt/kube-scheduler`]);
    const original = await onNode('control-plane', `cat ${manifest}`);
    const write = (text: string) =>
      onNode('control-plane', `cat > /root/manifest <<'END'\n${text}\nEND\nmv /root/manifest ${manifest}`);
    const withGate = original.replace(
      '    - kube-scheduler\n',
      '$&    - --feature-gates=PodDisruptionConditions=true\n',
    );
    // The image of the target version gets the tag and the program of the version before.
    await onNode('control-plane', `ctr -n k8s.io images tag ${image} ${oldImage}`);
    await write(
      withGate
        .replace(image, oldImage)
        .replace('    volumeMounts:\n', '$&    - { name: program, mountPath: /usr/local/bin/kube-scheduler }\n')
        .replace('  volumes:\n', '$&  - { name: program, hostPath: { path: /opt/kube-scheduler } }\n'),
    );
    const scheduler = ['-n', 'kube-system', `pod/kube-scheduler-${name}-control-plane`];
    const state = 'jsonpath={.spec.containers[0].image} {.status.containerStatuses[0].ready}';
    await eventually(
      'the old scheduler',
      async () => (await kubectl(['get', ...scheduler, '-o', state])) === `${oldImage} true`,
    );

    const { exit, findings, rehearsal } = await rehearse('upgrade', image.replace(/.*:/, ''));
    const { id, text } = findings.find(({ message }: any) => message === 'willBeGone');
    t.equal(exit, 1);
    t.match(text, 'feature gate PodDisruptionConditions');
    t.ok(rehearsal.steps.some(({ blockedBy }: any) => blockedBy.includes(id)));
    await write(withGate);
    await eventually('the refusal', async () =>
      /unrecognized feature gate/.test(await kubectl(['logs', ...scheduler])),
    );
  });
}

t.setTimeout(1_200_000);
if (missing.length > 0) needs(t, missing.join(', '));
else await withKindCluster(`kubefault-test-${randomBytes(3).toString('hex')}`, {}, suite);
