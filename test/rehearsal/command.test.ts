import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../../src/package-root.ts';
import { runKubefault } from '../run-kubefault.ts';

const recording = ['--snapshot', join(packageRoot, 'clusters/scenarios/drain-blocked/recording.tar.gz')];
const workers = ['-l', '!node-role.kubernetes.io/control-plane'];
const rehearse = (...args: string[]) => runKubefault(['rehearse', ...args, '-q']);

t.test('an upgrade lists its steps in each report, also in a converted report', async t => {
  const folder = t.testdir({ 'pinned.yaml': 'pin: 0.1.0\nnamespaces: [other]\n' });
  const [json, config] = [join(folder, 'report.json'), join(folder, 'pinned.yaml')];
  const { exit, stdout } = await rehearse(
    'upgrade',
    '1.36',
    ...recording,
    '-c',
    config,
    '-r',
    'console',
    '-r',
    `json=${json}`,
  );
  t.equal(exit, 1, 'the pin and the namespaces of a gate hide nothing');
  t.match(stdout, '1. Upgrade the control plane to v1.36: blocked by Cluster');
  t.match(stdout, /3\. Drain and upgrade Node \S+-worker: blocked by PodDisruptionBudget drain-blocked\/cart/);
  t.match(JSON.parse(readFileSync(json, 'utf8')).rehearsal, { action: 'upgrade', targetVersion: 'v1.36' });
  const page = await runKubefault(['report', json, '-o', 'html']);
  t.match(page.stdout, /The steps of the upgrade.*drain-blocked\/cart-.*the eviction is refused/s);
  t.match((await runKubefault(['report', json, '-o', 'markdown'])).stdout, 'Upgrade the control plane to v1.36');
});

t.test('a change that names no existing Node never passes', async t => {
  const never = [...recording, '--no-config', '--fail-on', 'never'];
  t.match(await rehearse('drain', 'node/nope', ...never), { exit: 3, stdout: 'there is no Node nope' });
  t.match(await rehearse('loss', '-l', 'pool=old', ...never), { exit: 3, stdout: 'no Node has the labels' });
  t.match(await rehearse('drain', ...workers, '-n', 'shpo', ...never), {
    exit: 3,
    stdout: 'there is no namespace shpo',
  });
  t.match(await rehearse('drain', ...never), { exit: 2, stderr: 'expected names of Nodes' });
  t.match(await rehearse('upgrade', 'latest', ...never), { exit: 2, stderr: 'Expected a version of Kubernetes' });
});

t.test('rbac prints the role of a rehearsal', async t => {
  const roleOf = async (...args: string[]) => await runKubefault(['rbac', '--no-config', 'rehearse', ...args]);
  t.match(await roleOf('upgrade'), { stdout: /\/metrics/ });
  const { stdout } = await roleOf('drain');
  t.match(stdout, 'priorityclasses');
  t.notMatch(stdout, /metrics|secrets|create|eviction/);
  t.match(await roleOf('drian'), { exit: 2, stderr: 'drain' });
});
