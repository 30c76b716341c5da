import { join } from 'node:path';
import t, { type Test } from 'tap';
import { ApiServerReadyz } from '../../../src/documents/api-server-health.ts';
import { Node } from '../../../src/resources/node.ts';
import { openForRun } from '../../../src/sources/live/open-for-run.ts';
import { report } from '../../run-kubefault.ts';
import { kubeconfigFor } from '../kubeconfig-for.ts';
import { type Handler, serve } from '../serve.ts';

const kubeconfig = (t: Test, server: string): string => join(t.testdir({ config: kubeconfigFor(server) }), 'config');

async function open(t: Test, server: string, firstTimeout = 30_000): ReturnType<typeof openForRun> {
  const opened = await openForRun({
    kubeconfig: kubeconfig(t, server),
    timeout: 60_000,
    firstTimeout,
    userAgent: 'kubefault/test',
    signal: new AbortController().signal,
    wait: () => Promise.resolve(),
  });
  t.teardown(() => opened.source.close());
  return opened;
}

const failing =
  (check: string): Handler =>
  (_, response) =>
    response.writeHead(500).end(`[+]ping ok\n[-]${check} failed: reason withheld\nreadyz check failed\n`);
const ready: Handler = (_, response) => response.end('[+]etcd ok\nreadyz check passed\n');
const emptyList: Handler = () => ({ kind: 'NodeList', metadata: { resourceVersion: '1' }, items: [] });
const silent: Handler = () => undefined;

const apiServer =
  (readyz: Handler, list: Handler): Handler =>
  (request, ...others) => {
    if (request.url === '/version') return { gitVersion: 'v1.34.0' };
    return (request.url?.startsWith('/readyz') ? readyz : list)(request, ...others);
  };

const downs: Readonly<Record<string, Handler>> = {
  'resets the connection': request => request.socket.resetAndDestroy(),
  'never answers': silent,
  'is a load balancer without a backend': () => 503,
};
for (const [name, handler] of Object.entries(downs))
  t.test(`a server that ${name} gives gaps, and five lines on where to look`, async t => {
    const { source, outage } = await open(t, (await serve(t, handler)).server, 300);
    t.equal(outage?.exit, 3);
    t.equal(source.notes.length, 5);
    t.match(await source.collect(Node, { keeps: new Set() }), { gap: { reason: 'unreachable' } });
  });

t.test('refused credentials and another kind of server are errors, and no outage', async t => {
  await t.rejects(open(t, (await serve(t, () => 401)).server), { code: 'ERR_UNAUTHENTICATED' });
  await t.rejects(open(t, (await serve(t, () => 404)).server), { code: 'ERR_NO_CLUSTER' });
});

const usable: Readonly<Record<string, Handler>> = {
  'is refused': apiServer(() => 403, emptyList),
  'is not served': apiServer(() => 404, emptyList),
  'reports a shutdown': apiServer(failing('shutdown'), emptyList),
  'reports a post-start hook': apiServer(failing('poststarthook/rbac/bootstrap-roles'), emptyList),
  'blames etcd, but lists work': apiServer(failing('etcd'), emptyList),
  'blames etcd only once': apiServer(
    (request, response, count) => (count === 2 ? failing('etcd') : ready)(request, response, count),
    (request, response, count) => (count === 3 ? 403 : emptyList(request, response, count)),
  ),
};
for (const [name, handler] of Object.entries(usable))
  t.test(`if /readyz ${name}, lists are read`, async t => {
    const { source, outage } = await open(t, (await serve(t, handler)).server);
    t.equal(outage, undefined);
    t.equal((await source.collect(Node, { keeps: new Set() })).gap, undefined);
  });

t.test('checks get the first answer of /readyz, and a later look asks again', async t => {
  const readyz: Handler = (request, response, count) =>
    (count === 2 ? failing('shutdown') : ready)(request, response, count);
  const { source } = await open(t, (await serve(t, apiServer(readyz, emptyList))).server);
  t.match(await source.read({ document: ApiServerReadyz, key: {} }), { answer: { status: 500 } });
  t.match(await source.read({ document: ApiServerReadyz, key: {} }), { answer: { status: 200 } });
});

t.test('an API server without etcd blocks the run after one list, even if the server ends meanwhile', async t => {
  const once: Handler = (request, response, count) =>
    count === 2 ? failing('etcd')(request, response, count) : response.writeHead(502).end();
  const { server, requests } = await serve(t, apiServer(once, silent));
  const { exit, causes, checks } = await report(['--kubeconfig', kubeconfig(t, server)]);
  t.equal(exit, 1);
  const etcd = checks.find(({ check }: any) => check.id === 'etcd/api-server-cannot-reach-etcd');
  t.same(
    causes.map(({ finding }: any) => finding),
    [etcd.findings[0].id],
  );
  t.equal(requests.filter(({ url }) => url?.startsWith('/api')).length, 1);
});

t.test('if etcd fails during a run, the waiting lists end before their timeouts', async t => {
  const readyz: Handler = (request, response, count) =>
    (count === 2 ? ready : failing('etcd'))(request, response, count);
  const list: Handler = request => (request.url?.endsWith('limit=1') ? 500 : undefined);
  const { source } = await open(t, (await serve(t, apiServer(readyz, list))).server);
  const lists = await Promise.all(Array.from({ length: 9 }, () => source.collect(Node, { keeps: new Set() })));
  for (const { gap } of lists) t.match(gap, { reason: 'timeout', detail: /etcd failed during the run/ });
});
