import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import builtin from '../../../checks/index.ts';
import { packageRoot } from '../../../src/package-root.ts';
import { runKubefault } from '../../run-kubefault.ts';
import { withoutStack } from '../without-stack.ts';

t.test('the page of a check is printed without the generator markers', async t => {
  const id = 'service/no-ready-endpoints';
  const { exit, stdout, stderr } = await withoutStack(t, ['explain', '--no-config', id]);
  t.same([exit, stderr], [0, '']);
  t.ok(stdout.includes(String(builtin.checks[id]?.title)));
  t.notMatch(stdout, /<!--/);
  const page = readFileSync(join(packageRoot, 'checks', id, 'README.md'), 'utf8');
  t.ok(stdout.startsWith(page.split('\n')[0] ?? '?'));
});

t.test('the check of a plugin is explained from what it declares', async t => {
  const check = `export default { version: 7, title: 'Ours is well', severity: 'low', profile: 'workloads', reference: 'https://acme.io/',
    messages: { bad: 'is bad' }, subject: { id: 'v1/Pod', plural: 'pods', namespaced: true }, examine() {} };`;
  const cwd = t.testdir({ ours: { storage: { unbacked: { 'check.mjs': check } } } });
  const { exit, stdout } = await withoutStack(
    t,
    ['explain', '--no-config', '--plugin', './ours', 'local:storage/unbacked'],
    { cwd },
  );
  t.equal(exit, 0);
  t.match(stdout, /^# local:storage\/unbacked\n\nOurs is well\.\n\nVersion 7, low/);
  t.match(stdout, /\| `bad` \| low \| is bad \|/);
});

t.test('the page that `new` writes for a plugin is printed with what the check declares', async t => {
  const cwd = t.testdir({});
  await withoutStack(t, ['new', 'check', 'storage/unbacked', '--dir', 'ours'], { cwd });
  const explained = ['explain', '--no-config', '--plugin', './ours', 'local:storage/unbacked'];
  const { stdout } = await withoutStack(t, explained, { cwd });
  t.match(stdout, /^# storage\/unbacked\n\nNo Deployment is paused\.\n\nVersion 1, low/);
  t.match(stdout, /\n## What breaks, and why nobody notices\n/);
});

t.test('an unknown check is refused with the nearest id', async t => {
  const { exit, stdout, stderr } = await withoutStack(t, ['explain', '--no-config', 'service/no-redy-endpoints']);
  t.same([exit, stdout], [2, '']);
  t.match(
    stderr,
    /no check matches "service\/no-redy-endpoints".*the nearest is service\/no-ready-endpoints\n {2}kubefault list/,
  );
});

const example = join(packageRoot, 'clusters/examples/broken-shop');
const on = async (check: string, object: string, ...more: string[]): Promise<ReturnType<typeof runKubefault>> =>
  await runKubefault(['explain', '--no-config', check, '--on', object, '--snapshot', example, ...more]);

t.test('--on shows what a check read and reported for one object', async t => {
  const { exit, stdout } = await on('service/no-ready-endpoints', 'Service shop/cart');
  t.equal(exit, 0);
  t.match(stdout, /^service\/no-ready-endpoints@\d+ on Service shop\/cart\n/);
  t.match(stdout, /\nRead\n {2}1 EndpointSlice in namespace shop, with labels kubernetes\.io\/service-name=cart\n/);
  t.match(stdout, /\nApplied\n {2}grace 2m\n {2}option ignoreScaledToZero = true\n/);
  t.match(
    stdout,
    /\nReported\n {2}high: Service shop\/cart: has no endpoints\n.* since 2026-11-21T\S+ .* it counts\n(?: {4}.*\n)*? {4}(?:look|fix): kubectl .*\n$/,
  );
});

t.test('--on explains a healthy object, a skipped object, and a controller that gets the finding', async t => {
  t.match(
    (await on('service/selector-matches-no-pods', 'Service shop/web')).stdout,
    /Reported\n {2}nothing: the object is healthy\n$/,
  );
  t.match(
    (await on('node/lease-stale', 'Node demo-worker2')).stdout,
    /Reported\n {2}not applicable: it is NotReady\n$/,
  );
  const lifted = await on('workload/image-pull-failure', 'Deployment shop/web');
  t.match(lifted.stdout, /on Pod shop\/web-\w+-\w+\n[\s\S]*cannot be pulled/);
  t.ok((lifted.stdout.match(/^Reported$/gm)?.length ?? 0) > 1, 'each Pod of the Deployment');
});

t.test('--captured-at sets the time of a recording, as for a run', async t => {
  const at = (time: string) => on('service/selector-matches-no-pods', 'Service shop/cart', '--captured-at', time);
  t.match((await at('2026-11-21T19:23:11Z')).stdout, / unsettled, counts from 2026-11-21T19:23:29/);
  t.match((await at('2020-01-01T00:00:00Z')).stderr, /--captured-at is before 2026-/);
});

t.test('options of the configuration apply', async t => {
  const cwd = t.testdir({ 'kubefault.config.yaml': 'checks: { node/lease-stale: { options: { maxAge: 90s } } }\n' });
  const { stdout } = await runKubefault(
    ['explain', 'node/lease-stale', '--on', 'Node demo-worker', '--snapshot', example],
    { cwd },
  );
  t.match(stdout, /Applied\n {2}grace 1m\n {2}option maxAge = 1m30s\n/);
});

t.test('the grace of the configuration applies', async t => {
  const cwd = t.testdir({ 'kubefault.config.yaml': 'grace: 10s\n' });
  const args = ['--on', 'Service shop/cart', '--snapshot', example, '--captured-at', '2026-11-21T19:23:11Z'];
  const { stdout } = await runKubefault(['explain', 'service/selector-matches-no-pods', ...args], { cwd });
  t.match(stdout, /Applied\n {2}grace 10s\n/);
  t.match(stdout, / · grace 10s · it counts\n/);
});

t.test('a gap is shown as not seen, and never as an absent object', async t => {
  const cwd = t.testdir({ 'nodes.json': readFileSync(join(example, 'nodes.json'), 'utf8') });
  const args = ['explain', '--no-config', '--snapshot', '.', '--on'];
  const pods = await runKubefault([...args, 'Pod shop/web-1', 'workload/image-pull-failure'], { cwd });
  t.equal(pods.exit, 3);
  t.match(pods.stdout, /workload\/image-pull-failure on Pod shop\/web-1\n {2}cannot tell: .*pods/);
  const lease = await runKubefault([...args, 'Node demo-worker', 'node/lease-stale'], { cwd });
  t.match(lease.stdout, /Read\n {2}not seen: .*leases.*\n[\s\S]*Reported\n {2}cannot tell: /);
});

t.test('an object that does not exist is refused, with the kinds that the check examines', async t => {
  const { exit, stderr } = await on('service/no-ready-endpoints', 'Pod shop/web');
  t.equal(exit, 2);
  t.match(stderr, /does not examine Pod shop\/web: the object does not exist, or the check examines only Service\n/);
});

t.test('a failure mode without a check says why it has no check', async t => {
  const { exit, stdout } = await withoutStack(t, ['explain', '--no-config', 'control-plane/api-server-unreachable']);
  t.equal(exit, 0);
  t.match(
    stdout,
    /^# control-plane\/api-server-unreachable\n\n.*\n\nNo check: the run itself\.\n\nMay be explained by\n/,
  );
});

t.test('the checks that may explain a check, and those that the check may explain, are listed', async t => {
  const { stdout } = await withoutStack(t, ['explain', '--no-config', 'etcd/api-server-cannot-reach-etcd']);
  const [, causes = '', effects = ''] = stdout.split(/^(?:May be explained by|May explain)$/m);
  const declared = Object.keys(builtin.checks['etcd/api-server-cannot-reach-etcd']?.causedBy ?? {});
  t.ok(declared.length > 3);
  t.same(causes.trim().split(/\s+/), declared.toSorted());
  t.notMatch(effects, 'control-plane/api-server-unreachable', 'failure modes without a check are left out');
  t.match(effects, /^ {2}control-plane\/api-server-not-ready$/m);
});
