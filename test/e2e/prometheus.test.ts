import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { report, runKubefault } from '../run-kubefault.ts';
import { type ApiServer, freePort, missing, startApiServer } from './api-server.ts';
import { needs } from './needs.ts';

/** Starts a real Prometheus that reads the API server twice, as if there were two clusters. Returns its address. */
async function startPrometheus({ server }: ApiServer): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'kubefault-test-'));
  const job = (cluster: string): object => ({
    job_name: cluster,
    scheme: 'https',
    tls_config: { insecure_skip_verify: true },
    authorization: { credentials: 'admin' },
    static_configs: [{ targets: [new URL(server).host], labels: { cluster } }],
  });
  const config = { global: { scrape_interval: '1s' }, scrape_configs: [job('prod'), job('staging')] };
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify(config));
  const address = `127.0.0.1:${await freePort()}`;
  const files = [`--config.file=${join(folder, 'prometheus.yml')}`, `--storage.tsdb.path=${join(folder, 'data')}`];
  const child = spawn('prometheus', [...files, `--web.listen-address=${address}`], { stdio: 'ignore' });
  process.once('exit', () => child.kill('SIGKILL'));
  t.teardown(async () => {
    const gone = new Promise(resolve => child.once('exit', resolve));
    child.kill('SIGKILL');
    await gone;
    rmSync(folder, { recursive: true, force: true });
  });
  const query = `http://${address}/api/v1/query?query=${encodeURIComponent('count(count by (cluster) (apiserver_request_total))')}`;
  for (const deadline = Date.now() + 60_000; Date.now() < deadline; await sleep(200)) {
    const answer = await fetch(query).then(
      response => response.text(),
      () => '',
    );
    if (answer.includes('"2"')) return `http://${address}`;
  }
  throw new Error('Prometheus has not read the API server within a minute');
}

async function suite(): Promise<void> {
  t.setTimeout(180_000);
  const api = await startApiServer();
  t.teardown(api.stop);
  const configMap = '/api/v1/namespaces/default/configmaps';
  await api.admin('POST', configMap, { metadata: { name: 'changes' } });
  for (let i = 0; i < 1_100; i++) await api.admin('PATCH', `${configMap}/changes`, { data: { count: String(i) } });
  const address = await startPrometheus(api);
  const look = ['etcd/slow-disk', '--kubeconfig', api.kubeconfig('reader'), '--allow', 'metrics', '--prometheus'];

  t.test('--prometheus provides the metrics of the API server', async t => {
    const options = { 'etcd/slow-disk': { options: { maxSeconds: 60 } } };
    const config = join(t.testdir({ 'kubefault.json': JSON.stringify({ checks: options }) }), 'kubefault.json');
    const { stdout } = await runKubefault([
      'run',
      '-q',
      '-o',
      'json',
      '-c',
      config,
      ...look,
      `${address}?cluster=prod`,
    ]);
    const [{ verdict, gaps }] = JSON.parse(stdout).checks;
    // The check passes only if the metrics show 1,000 writes. How fast the writes were depends on the disk.
    t.same({ verdict, gaps }, { verdict: 'pass', gaps: [] });
    t.notOk(api.audited('reader').includes('get /metrics'), 'the API server is not asked');
  });

  t.test('a Prometheus that cannot answer leaves a gap', async t => {
    const gapsWith = async (url: string): Promise<any> => (await report([...look, url])).checks[0].gaps;
    const { host } = new URL(address);
    t.match(
      await gapsWith(address),
      [
        {
          detail: `reading metrics: Prometheus at ${host} has the metrics of several clusters`,
          remedy: /^name the cluster in the URL: --prometheus 'http:.*\?cluster=(prod|staging)'$/,
        },
      ],
      'if several clusters send their metrics there',
    );
    t.match(
      await gapsWith(`${address}?cluster=test`),
      [{ detail: `reading metrics: Prometheus at ${host} has no metrics of an API server` }],
      'if no API server sends its metrics there',
    );
    const closed = `127.0.0.1:${await freePort()}`;
    t.match(
      await gapsWith(`http://jane:secret@${closed}`),
      [{ detail: new RegExp(`^reading metrics: Prometheus at ${closed}: .*ECONNREFUSED`) }],
      'if nothing listens there',
    );
    t.match(
      await gapsWith(api.server.replace('https', 'http')),
      [{ detail: /^reading metrics: Prometheus at .*: the server answered 400$/ }],
      'if another server listens there',
    );
  });

  t.test('--prometheus must be a URL', async t => {
    const { exit, stderr } = await runKubefault(['run', '--prometheus', 'prometheus:9090']);
    t.match({ exit, stderr }, { exit: 2, stderr: /Expected an http or https URL/ });
  });
}

if (missing) needs(t, missing);
else await suite();
