import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { ApiServerCertificate } from '../../../src/documents/api-server-certificate.ts';
import { PodLog } from '../../../src/documents/pod-log.ts';
import { anytime } from '../../../src/evidence/interval.ts';
import type { Source } from '../../../src/evidence/source.ts';
import { packageRoot } from '../../../src/package-root.ts';
import { Cluster } from '../../../src/resources/cluster.ts';
import { Node } from '../../../src/resources/node.ts';
import { Pod } from '../../../src/resources/pod.ts';
import { type AnyResource, defineResource } from '../../../src/resources/resource.ts';
import { Deployment } from '../../../src/resources/workloads.ts';
import { openLive } from '../../../src/sources/live/live.ts';
import { kubeconfigFor } from '../kubeconfig-for.ts';
import { type Handler, type Serving, serve } from '../serve.ts';

const none = new Set<string>();
const pod = (name: string, namespace = 'shop') => ({ metadata: { name, namespace }, spec: {} });
const Certificate = defineResource<unknown>()({
  id: 'acme.io/v1/Certificate',
  plural: 'certificates',
  namespaced: true,
  custom: true,
});

const open = async (t: Test, server: string, config = kubeconfigFor(server)): Promise<Source> => {
  const source = await openLive({
    kubeconfig: join(t.testdir({ config }), 'config'),
    timeout: 30_000,
    userAgent: 'kubefault/test',
    signal: new AbortController().signal,
    pageSize: 2,
    wait: () => Promise.resolve(),
  });
  t.teardown(() => source.close());
  return source;
};

/** Serves /version. The handler answers all other requests. */
async function cluster(t: Test, handler: Handler): Promise<Serving & { readonly source: Source }> {
  const serving = await serve(t, (request, response, count) =>
    request.url === '/version' ? { gitVersion: 'v1.34.0' } : handler(request, response, count - 1),
  );
  return { ...serving, source: await open(t, serving.server) };
}

const collect = async (source: Source, resource: AnyResource, namespaces?: readonly string[]) => {
  const { objects, gap, seen, at } = await source.collect(resource, { keeps: none, namespaces });
  return { names: objects.map(({ metadata }) => metadata.name), gap, seen: seen && [...seen], at };
};
const page = (items: unknown, next?: string, resourceVersion = '7') => ({
  kind: 'PodList',
  metadata: { resourceVersion, ...(next && { continue: next }) },
  items,
});
const tokenOf = (url = ''): string | null => new URLSearchParams(url.split('?')[1]).get('continue');

t.test('the target contains context, server and version', async t => {
  const { source, server } = await cluster(t, () => 404);
  t.equal(source.target, `context test (${server}, v1.34.0)`);
  t.equal(source.cluster, 'test');
  const { objects, gap } = await source.collect(Cluster, { keeps: none });
  t.match(objects, [{ kind: 'Cluster', version: 'v1.34.0' }]);
  t.equal(gap, undefined);
});

t.test('the target and errors do not contain the password of a server URL', async t => {
  const { server } = await serve(t, ({ url }) => (url === '/version' ? { gitVersion: 'v1.34.0' } : 404));
  const address = server.replace('//', '//bob:planted@');
  t.equal((await open(t, address)).target, `context test (${server}, v1.34.0)`);
  const { server: other } = await serve(t, () => 418);
  await t.rejects(open(t, other.replace('//', '//bob:planted@')), {
    code: 'ERR_NO_CLUSTER',
    message: new RegExp(`^${other} `),
  });
});

t.test('a list is read page by page, and has the time of its first page', async t => {
  const { source, requests } = await cluster(t, ({ url }, response, count) => {
    response.setHeader('date', new Date(Date.parse('2026-02-01T12:00:00Z') + count * 60_000).toUTCString());
    if (tokenOf(url) === null) return page([pod('a'), pod('b')], 'x+/=&');
    return tokenOf(url) === 'x+/=&' ? page([pod('c')]) : 400;
  });
  const { names, gap, at } = await collect(source, Pod);
  t.same([names, gap], [['a', 'b', 'c'], undefined]);
  t.equal(requests[1]?.url, '/api/v1/pods?limit=2');
  t.same(at, { from: Date.parse('2026-02-01T12:01:00Z'), to: Date.parse('2026-02-01T12:01:01Z') });
});

t.test('a list without a Date header has an unknown time', async t => {
  const { source } = await cluster(t, (_, response) => {
    response.sendDate = false;
    return page([pod('a')]);
  });
  t.same((await collect(source, Pod)).at, anytime);
});

t.test('a list with null items is empty', async t => {
  for (const items of [null, []]) {
    const { source } = await cluster(t, () => page(items));
    const { names, gap } = await collect(source, Pod);
    t.same([names, gap], [[], undefined], String(items));
  }
});

t.test('an answer that is not a list of the resource is a gap', async t => {
  const answers = [
    [{ ...page([]), items: {} }, /items is not an array/],
    [{ ...page([]), items: 'none' }, /items is not an array/],
    [page(undefined), /items is not an array/],
    [page(0), /items is not an array/],
    [page(false), /items is not an array/],
    [{ ...page([]), kind: 'ServiceList' }, /expected a PodList, found "ServiceList"/],
    [{ ...page([]), kind: 'Status' }, /expected a PodList, found "Status"/],
    [{}, /expected a PodList, found nothing/],
    [page([null]), /an item is not an object/],
    [page([{ metadata: { name: 'a', namespace: 'b' } }]), /Pod a has no spec/],
    [page([{ ...pod('a'), kind: 'Service' }]), /expected Pod, found Service a/],
  ] as const;
  for (const [answer, says] of answers) {
    const { source, requests } = await cluster(t, () => answer);
    const { gap } = await collect(source, Pod);
    t.match(gap, { of: 'v1/Pod', reason: 'malformed', detail: says });
    t.equal(requests.length, 2, 'the request is not repeated');
  }
  for (const text of ['null', '"PodList"', '[]']) {
    const { source } = await cluster(t, (_, response) => response.writeHead(200).end(text));
    t.match((await collect(source, Pod)).gap, { reason: 'malformed' }, text);
  }
});

t.test('a repeated continue token is a gap, and not an endless loop', async t => {
  const { source, requests } = await cluster(t, ({ url }) =>
    page([pod(`after-${tokenOf(url)}`)], tokenOf(url) === 'x' ? 'y' : 'x'),
  );
  const { gap } = await collect(source, Pod);
  t.match(gap, { reason: 'malformed', detail: /same continue token twice/ });
  t.equal(requests.length, 4);
});

t.test('a list with remaining items and no continue token is truncated', async t => {
  const { source } = await cluster(t, ({ url }) => {
    const { metadata, ...rest } = page([pod(`after-${tokenOf(url)}`)], tokenOf(url) ? undefined : 'x');
    return { ...rest, metadata: { ...metadata, remainingItemCount: 3 } };
  });
  const { names, gap } = await collect(source, Pod);
  t.same(names, ['after-null', 'after-x']);
  t.match(gap, {
    of: 'v1/Pod',
    reason: 'truncated',
    detail: /the server has 3 more items, but sent no continue token/,
  });
});

t.test('a list with too many pages is a gap', async t => {
  const { source, requests } = await cluster(t, (_, __, count) => page([pod(`pod-${count}`)], `token-${count}`));
  const { gap } = await collect(source, Pod);
  t.match(gap, { of: 'v1/Pod', reason: 'too-large', detail: /the list has more than 2000 pages/ });
  t.equal(requests.length, 2001);
});

t.test('a page that is too large is requested again with a smaller limit', async t => {
  const flood = Buffer.alloc(64 * 1024 * 1024 + 1, ' ');
  const limits: (string | null)[] = [];
  const { source } = await cluster(t, ({ url = '' }, response) => {
    const query = new URLSearchParams(url.split('?')[1]);
    limits.push(query.get('limit'));
    if (query.get('limit') === '1') return query.get('continue') ? page([pod('b')]) : page([pod('a')], 'x');
    return response.writeHead(200, { 'content-type': 'application/json' }).end(flood);
  });
  const { names, gap } = await collect(source, Pod);
  t.same([names, gap], [['a', 'b'], undefined]);
  t.same(limits, ['2', '1', '1']);
});

t.test('if a kubelet does not answer, its remaining logs are not requested', async t => {
  const onNode = (name: string, nodeName: string) => ({ ...pod(name), spec: { nodeName } });
  const unreachable = 'Get "https://10.0.0.9:10250/containerLogs/": dial tcp 10.0.0.9:10250: i/o timeout';
  const { source, requests } = await cluster(t, ({ url = '' }, response) => {
    if (url.startsWith('/api/v1/pods')) return page([onNode('a', 'lost'), onNode('b', 'fine')]);
    if (url.includes('/pods/b/')) return response.writeHead(200).end('2026-01-01T12:00:00Z fine\n');
    return response.writeHead(500).end(unreachable);
  });
  await collect(source, Pod);
  const before = requests.length;
  const read = (name: string, container: number) =>
    source.read({ document: PodLog, key: { namespace: 'shop', pod: name, container: `c${container}` } });
  const many = Array.from({ length: 20 }, (_, i) => i);
  const answers = await Promise.all([...many.map(i => read('a', i)), ...many.map(i => read('b', i))]);
  t.ok(answers.slice(0, 20).every(({ gap }) => gap));
  t.match(answers[19]?.gap, {
    reason: 'timeout',
    detail: /the kubelet of Node lost did not answer earlier requests/,
  });
  t.ok(answers.slice(20).every(({ answer }) => answer?.status === 200));
  t.equal(requests.length - before, 4 + 20, 'four requests ran in parallel');
  await read('a', 20);
  t.equal(requests.length - before, 4 + 20 + 1, 'a later request is sent');
});

t.test('the certificate of the connection is a document', async t => {
  const certificate = { document: ApiServerCertificate, key: {} };
  const [cert, key] = ['server.crt', 'server.key'].map(name =>
    readFileSync(join(packageRoot, 'test/sources/tls', name), 'utf8'),
  );
  const secure = createSecureServer({ cert, key }, (_, response) => response.end('{ "gitVersion": "v1.34.0" }'));
  await once(secure.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => {
    secure.closeAllConnections();
    secure.close();
  });
  const server = `https://127.0.0.1:${(secure.address() as AddressInfo).port}`;
  const config = JSON.parse(kubeconfigFor(server));
  config.clusters[0].cluster['certificate-authority-data'] = btoa(cert ?? '');
  const { answer } = await (await open(t, server, JSON.stringify(config))).read(certificate);
  t.match(answer?.json, { subject: '127.0.0.1', issuer: '127.0.0.1', names: ['127.0.0.1'], ends: /^2126-11-27T/ });

  const { source } = await cluster(t, () => 404);
  t.match(await source.read(certificate), { gap: { of: 'certificate', reason: 'not-served' } }, 'http has none');
});

t.test('a list with pages of different resourceVersions is read three times, and is then a gap', async t => {
  const { source, requests } = await cluster(t, ({ url }, _, count) =>
    page([pod(`${tokenOf(url)}-${count}`)], tokenOf(url) ? undefined : 'x', String(count)),
  );
  const { gap } = await collect(source, Pod);
  t.match(gap, { of: 'v1/Pod', reason: 'expired', detail: /different resourceVersions/ });
  t.equal(requests.length - 1, 6, 'three times two pages');
});

t.test('a list that is read again contains only its new pages', async t => {
  const { source } = await cluster(t, ({ url }, _, count) =>
    page(
      [pod(`${tokenOf(url) ?? 'first'}-${count}`)],
      tokenOf(url) ? undefined : 'x',
      count <= 2 ? String(count) : '9',
    ),
  );
  const { names, gap } = await collect(source, Pod);
  t.same([names, gap], [['first-3', 'x-4'], undefined]);
});

t.test('if a page fails, the objects of earlier pages are kept beside the gap', async t => {
  const failures = { 403: 'forbidden', 500: 'server-error', 429: 'throttled' } as const;
  for (const [status, reason] of Object.entries(failures)) {
    const { source } = await cluster(t, ({ url }) => (tokenOf(url) ? Number(status) : page([pod('a'), pod('b')], 'x')));
    const { names, gap } = await collect(source, Pod);
    t.same(names, ['a', 'b']);
    t.match(gap, { of: 'v1/Pod', reason, detail: /^listing pods in all namespaces: / });
  }
});

t.test('no object of a page that is cut off is kept', async t => {
  const { source } = await cluster(t, ({ url }, response) => {
    if (!tokenOf(url)) return page([pod('a')], 'x');
    response.writeHead(200, { 'content-length': 10_000 });
    return response.write(JSON.stringify(page([pod('b')])), () => response.socket?.end());
  });
  const { names, gap } = await collect(source, Pod);
  t.same(names, ['a']);
  t.match(gap, { reason: 'truncated' });
});

t.test('a gap says which permission or flag would help', async t => {
  const forbidden = await cluster(t, () => 403);
  t.equal(
    (await collect(forbidden.source, Deployment)).gap?.remedy,
    'grant the verb list on deployments in API group "apps"; kubefault rbac prints the complete role',
  );
  const { gap } = await collect(forbidden.source, Node);
  t.match(gap, { detail: 'listing nodes: refused (403)', remedy: /^grant the verb list on nodes in API group "";/ });
  const throttled = await cluster(t, () => 429);
  t.match((await collect(throttled.source, Pod)).gap, { reason: 'throttled', remedy: /--qps/ });
});

t.test('with -n, single namespaces are listed only if the cluster-wide list is forbidden', async t => {
  const { source, requests } = await cluster(t, ({ url = '' }) => {
    if (url.startsWith('/api/v1/pods')) return 403;
    return url.startsWith('/api/v1/namespaces/shop/pods') ? page([pod('a')]) : 403;
  });
  const { names, gap, seen } = await collect(source, Pod, ['shop', 'a/b']);
  t.same([names, seen], [['a'], ['shop']]);
  t.match(gap, { reason: 'forbidden' });
  t.same(
    requests
      .slice(2)
      .map(({ url }) => url)
      .toSorted(),
    ['/api/v1/namespaces/a%2Fb/pods?limit=2', '/api/v1/namespaces/shop/pods?limit=2'],
  );
  const broken = await cluster(t, () => 500);
  t.same((await collect(broken.source, Pod, ['shop'])).seen, undefined);
  t.ok(broken.requests.every(({ url }) => !url?.includes('namespaces')));
});

t.test('a custom resource is an empty list only if its API group does not contain the resource', async t => {
  const group = (answer: unknown) => cluster(t, ({ url = '' }) => (url === '/apis/acme.io/v1' ? answer : 404));
  const resources = (...names: string[]) => ({ kind: 'APIResourceList', resources: names.map(name => ({ name })) });
  for (const answer of [404, resources(), resources('issuers', 'issuers/status')]) {
    const { gap, names } = await collect((await group(answer)).source, Certificate);
    t.same([names, gap], [[], undefined], JSON.stringify(answer));
  }
  const gaps = [
    [503, 'server-error', /asking for acme\.io\/v1: the server answered 503/],
    [403, 'forbidden', /asking for acme\.io\/v1/],
    [resources('certificates'), 'not-served', /does not serve acme\.io\/v1\/Certificate/],
    [{}, 'not-served', /does not serve/],
    [{ kind: 'APIResourceList' }, 'not-served', /does not serve/],
  ] as const;
  for (const [answer, reason, detail] of gaps)
    t.match(
      (await collect((await group(answer)).source, Certificate)).gap,
      { of: Certificate.id, reason, detail },
      JSON.stringify(answer),
    );
});

t.test('a custom resource is a gap if its API server is down', async t => {
  const { source } = await cluster(t, () => 503);
  t.match((await collect(source, Certificate)).gap, { reason: 'server-error', detail: /listing certificates/ });
});

t.test('a built-in resource that is not served is a gap', async t => {
  const { source } = await cluster(t, () => 404);
  t.match((await collect(source, Deployment)).gap, {
    reason: 'not-served',
    detail: 'the server does not serve apps/v1/Deployment',
  });
});

t.test('a server that is not a Kubernetes API server gives ERR_NO_CLUSTER', async t => {
  const cases: readonly (readonly [Handler, string])[] = [
    [(_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end('<html>'), 'text/html'],
    [() => ({}), 'JSON without it'],
    [(_, response) => response.writeHead(200).end('null'), 'JSON without it'],
    [() => ({ gitVersion: 7 }), 'JSON without it'],
    [() => 302, 'status 302'],
    [() => 404, 'status 404'],
    [() => 503, 'status 503'],
  ];
  for (const [handler, found] of cases) {
    const { server } = await serve(t, handler);
    await t.rejects(open(t, server), {
      code: 'ERR_NO_CLUSTER',
      exit: 3,
      message: `${server} (context test) is not a Kubernetes API server: expected JSON with gitVersion from /version, found ${found}`,
    });
  }
});

t.test('refused credentials give ERR_UNAUTHENTICATED', async t => {
  const { server } = await serve(t, () => 401);
  await t.rejects(open(t, server), {
    code: 'ERR_UNAUTHENTICATED',
    exit: 3,
    message: /context test \(401 Unauthorized\)/,
    hint: /log in again/,
  });
});

t.test('a closed port gives ERR_UNREACHABLE', async t => {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  listener.close();
  await once(listener, 'close');
  await t.rejects(open(t, `http://127.0.0.1:${port}`), { code: 'ERR_UNREACHABLE', exit: 3, message: /ECONNREFUSED/ });
});

t.test('the error for an unreachable proxy names its host without the password', async t => {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  listener.close();
  await once(listener, 'close');
  const config = JSON.parse(kubeconfigFor('http://127.0.0.1:1'));
  config.clusters[0].cluster['proxy-url'] = `http://bob:planted@127.0.0.1:${port}`;
  const opened = openLive({
    kubeconfig: join(t.testdir({ config: JSON.stringify(config) }), 'config'),
    timeout: 30_000,
    userAgent: 'kubefault/test',
    signal: new AbortController().signal,
    wait: () => Promise.resolve(),
  });
  await t.rejects(opened, { message: new RegExp(`ECONNREFUSED.* \\(through the proxy 127.0.0.1:${port}\\)$`) });
});
