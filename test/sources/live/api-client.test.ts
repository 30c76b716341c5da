import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request as ask, createServer as createHttpServer, type IncomingMessage } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, connect as connectTo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { failure } from '../../../src/errors.ts';
import { anytime } from '../../../src/evidence/interval.ts';
import { packageRoot } from '../../../src/package-root.ts';
import type { GapReason } from '../../../src/results/gap.ts';
import { ApiClient, type ClientOptions } from '../../../src/sources/live/api-client.ts';
import { ApiFailure } from '../../../src/sources/live/api-failure.ts';
import type { Connection } from '../../../src/sources/live/connection.ts';
import { type Handler, serve } from '../serve.ts';

const connect = (server: string, authorize?: Connection['authorize']): Connection => ({
  server,
  context: 'test',
  proxy: undefined,
  authorize:
    authorize ??
    (() => Promise.resolve({ headers: { Authorization: 'Bearer planted' }, tls: { rejectUnauthorized: true } })),
});

/** Creates a client that never waits. `waits` are the milliseconds that the client wanted to wait. */
function clientOf(
  t: Test,
  connection: Connection,
  options: Partial<ClientOptions> = {},
): { readonly client: ApiClient; readonly waits: readonly number[] } {
  const waits: number[] = [];
  const client = new ApiClient(connection, {
    timeout: 30_000,
    userAgent: 'kubefault/test',
    signal: new AbortController().signal,
    wait: milliseconds => Promise.resolve(waits.push(milliseconds)),
    ...options,
  });
  t.teardown(() => client.close());
  return { client, waits };
}

async function scripted(t: Test, handler: Handler, options: Partial<ClientOptions> = {}) {
  const serving = await serve(t, handler);
  return { ...serving, ...clientOf(t, connect(serving.server), options) };
}

/** The failure of a request that must fail. */
async function failing(
  request: Promise<unknown>,
): Promise<{ readonly reason: GapReason; readonly status: number | undefined; readonly message: string }> {
  try {
    await request;
  } catch (error) {
    if (error instanceof ApiFailure) return { reason: error.reason, status: error.status, message: error.message };
    throw error;
  }
  throw new Error('it was answered');
}

/** `passed` resolves when `open` is called. */
function gate(): { readonly open: () => void; readonly passed: Promise<void> } {
  let open = (): void => {};
  const passed = new Promise<void>(resolve => (open = resolve));
  return { open: () => open(), passed };
}

t.test('a request is a GET with the credentials and the user agent', async t => {
  const { client, requests } = await scripted(t, () => ({ kind: 'PodList' }));
  const { json } = await client.getJson('/api/v1/pods?limit=500');
  t.same(json, { kind: 'PodList' });
  t.match(requests, [
    {
      method: 'GET',
      url: '/api/v1/pods?limit=500',
      headers: { authorization: 'Bearer planted', accept: 'application/json', 'user-agent': 'kubefault/test' },
    },
  ]);
});

t.test('only the two reviews are a POST, each with its own path and body', async t => {
  const bodies: unknown[] = [];
  const { client, requests } = await scripted(t, (request, response) => {
    let text = '';
    request.on('data', chunk => (text += chunk));
    request.on('end', () => {
      bodies.push(JSON.parse(text));
      response.writeHead(201, { 'content-type': 'application/json' }).end('{"status":{}}');
    });
  });
  t.same((await client.review('SelfSubjectReview')).json, { status: {} });
  const spec = { resourceAttributes: { verb: 'list', group: '', resource: 'pods' } };
  await client.review('SelfSubjectAccessReview', spec);
  t.same(bodies, [
    { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' },
    { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec },
  ]);
  t.match(requests, [
    { method: 'POST', url: '/apis/authentication.k8s.io/v1/selfsubjectreviews' },
    { method: 'POST', url: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews' },
  ]);
  for (const { headers } of requests)
    t.match(headers, {
      authorization: 'Bearer planted',
      'content-type': 'application/json',
      'user-agent': 'kubefault/test',
    });
});

t.test('a failed review is repeated like a failed list', async t => {
  const { client, requests, waits } = await scripted(t, (_, response, count) =>
    count < 3 ? 503 : response.writeHead(201).end('{}'),
  );
  t.same((await client.review('SelfSubjectReview')).json, {});
  t.same([requests.length, waits.length], [3, 2]);
  const refusing = await scripted(t, () => 403);
  t.match(await failing(refusing.client.review('SelfSubjectReview')), { reason: 'forbidden', status: 403 });
  t.equal(refusing.requests.length, 1);
  const elsewhere = await scripted(t, (_, response) => response.writeHead(307, { location: '/pods' }).end());
  t.match(await failing(elsewhere.client.review('SelfSubjectReview')), { status: 307 });
  t.equal(elsewhere.requests.length, 1, 'no other server gets the body');
});

t.test('a document is always requested with a GET', async t => {
  const { client, requests } = await scripted(t, () => ({}));
  await client.getText('/', { isAnswer: () => false, body: '{}', method: 'DELETE' } as Parameters<
    typeof client.getText
  >[1]);
  t.match(requests, [{ method: 'GET', url: '/' }]);
});

t.test('a GET with the status 201 is a failure', async t => {
  const { client } = await scripted(t, (_, response) => response.writeHead(201).end('{}'));
  t.match(await failing(client.getJson('/')), { reason: 'server-error', status: 201 });
});

t.test('the time of an answer is the Date header of the server', async t => {
  const { client } = await scripted(t, (_, response, count) => {
    response.setHeader('date', count === 1 ? 'Sun, 01 Feb 2026 12:00:00 GMT' : 'about noon');
    if (count === 3) {
      response.removeHeader('date');
      response.sendDate = false;
    }
    return {};
  });
  const date = Date.parse('2026-02-01T12:00:00Z');
  t.same((await client.getJson('/')).at, { from: date, to: date + 1000 });
  t.same((await client.getJson('/')).at, anytime);
  t.same((await client.getJson('/')).at, anytime);
});

t.test('a request is repeated after a temporary server error', async t => {
  for (const status of [500, 502, 503, 504]) {
    const { client, requests, waits } = await scripted(t, (_, __, count) => (count < 3 ? status : { fine: true }));
    t.same((await client.getJson('/')).json, { fine: true });
    t.equal(requests.length, 3);
    t.equal(waits.length, 2);
  }
});

t.test('a request with lasting server errors is sent four times with growing pauses', async t => {
  const { client, requests, waits } = await scripted(t, () => 503);
  t.match(await failing(client.getJson('/')), {
    reason: 'server-error',
    status: 503,
    message: 'the server answered 503',
  });
  t.equal(requests.length, 4);
  t.equal(waits.length, 3);
  for (const [i, most] of [1000, 2000, 4000].entries())
    t.ok((waits[i] ?? -1) >= 0 && (waits[i] ?? most) < most, `${waits[i]} of ${most}`);
});

t.test('Retry-After sets the pause, up to a limit', async t => {
  const expected = { '0': 0, '7': 7000, '3600': 30_000 };
  for (const [seconds, wait] of Object.entries(expected)) {
    const { client, waits } = await scripted(t, (_, response, count) => {
      if (count > 1) return {};
      return response.writeHead(429, { 'retry-after': seconds }).end();
    });
    await client.getJson('/');
    t.same(waits, [wait]);
  }
  for (const unusable of ['Sun, 01 Feb 2026 12:00:00 GMT', '-5']) {
    const { client, waits } = await scripted(t, (_, response, count) =>
      count > 1 ? {} : response.writeHead(503, { 'retry-after': unusable }).end(),
    );
    await client.getJson('/');
    t.ok(waits[0] !== undefined && waits[0] >= 0 && waits[0] < 1000, unusable);
  }
});

t.test('status 429 gives the reason throttled', async t => {
  const { client, requests } = await scripted(t, () => 429);
  t.match(await failing(client.getJson('/')), { reason: 'throttled', status: 429 });
  t.equal(requests.length, 4);
});

t.test('four requests run in parallel, and two after status 429', async t => {
  const waiting: (() => void)[] = [];
  let refusals = 1;
  const { client, server } = await scripted(t, ({ url }, response) => {
    if (url === '/now') return {};
    if (url === '/overloaded' && refusals-- > 0) return response.writeHead(429, { 'retry-after': '0' }).end();
    return void waiting.push(() => response.writeHead(200).end('{}'));
  });
  const answerAll = (): void => {
    for (const answer of waiting.splice(0)) answer();
  };
  // When another client has its answers, earlier requests have arrived too.
  const { client: barrier } = clientOf(t, connect(server));
  const inFlight = async (expected: number): Promise<number> => {
    for (let i = 0; i < 5 || (waiting.length < expected && i < 1000); i++) await barrier.getJson('/now');
    return waiting.length;
  };
  const many = Promise.all(Array.from({ length: 6 }, () => client.getJson('/many')));
  t.equal(await inFlight(4), 4);
  answerAll();
  t.equal(await inFlight(2), 2);
  answerAll();
  await many;
  const overloaded = client.getJson('/overloaded');
  t.equal(await inFlight(1), 1);
  answerAll();
  await overloaded;
  const fewer = Promise.all(Array.from({ length: 3 }, () => client.getJson('/few')));
  t.equal(await inFlight(2), 2);
  answerAll();
  t.equal(await inFlight(1), 1);
  answerAll();
  await fewer;
});

t.test('expired credentials are renewed once', async t => {
  let tokens = 0;
  const authorize = () =>
    Promise.resolve({ headers: { Authorization: `Bearer ${++tokens}` }, tls: { rejectUnauthorized: true } });
  const { server, requests } = await serve(t, ({ headers }) =>
    headers.authorization === 'Bearer 2' ? { fine: true } : 401,
  );
  const { client, waits } = clientOf(t, connect(server, authorize));
  t.same((await client.getJson('/')).json, { fine: true });
  t.same((await client.getJson('/')).json, { fine: true });
  t.same(
    requests.map(({ headers }) => headers.authorization),
    ['Bearer 1', 'Bearer 2', 'Bearer 2'],
  );
  t.same(waits, []);
});

t.test('refused credentials are renewed only once', async t => {
  let tokens = 0;
  const authorize = () =>
    Promise.resolve({ headers: { Authorization: `Bearer ${++tokens}` }, tls: { rejectUnauthorized: true } });
  const { server, requests } = await serve(t, () => 401);
  const { client } = clientOf(t, connect(server, authorize));
  t.match(await failing(client.getJson('/')), { reason: 'unauthenticated', status: 401 });
  t.same([requests.length, tokens], [2, 2]);
});

t.test('parallel requests with expired credentials share one renewal', async t => {
  let tokens = 0;
  const authorize = () =>
    Promise.resolve({ headers: { Authorization: `Bearer ${++tokens}` }, tls: { rejectUnauthorized: true } });
  const both = gate();
  const renewed = gate();
  const second = gate();
  const { server } = await serve(t, async ({ url, headers }, response, count) => {
    const old = headers.authorization === 'Bearer 1';
    if (count === 2) both.open();
    if (old) await both.passed;
    // One request is refused while the new credentials of the other are being fetched.
    if (old && url === '/late') await renewed.passed;
    if (!old && url === '/early') renewed.open();
    if (!old && url === '/late') second.open();
    if (!old) await second.passed;
    response.writeHead(old ? 401 : 200).end('{"fine":true}');
  });
  const { client } = clientOf(t, connect(server, authorize));
  const answers = await Promise.all([client.getJson('/late'), client.getJson('/early')]);
  t.same(
    answers.map(({ json }) => json),
    [{ fine: true }, { fine: true }],
  );
  t.equal(tokens, 2);
});

t.test('missing credentials are an error at the start and a failure later', async t => {
  const none = failure('ERR_CREDENTIALS', { user: 'alice', context: 'test', reason: 'its plugin failed' });
  const { server, requests } = await serve(t, () => 401);
  await t.rejects(
    clientOf(
      t,
      connect(server, () => Promise.reject(none)),
    ).client.getJson('/'),
    { code: 'ERR_CREDENTIALS' },
  );
  t.equal(requests.length, 0);
  let asked = 0;
  const once = () =>
    ++asked === 1 ? Promise.resolve({ headers: {}, tls: { rejectUnauthorized: true } }) : Promise.reject(none);
  t.match(await failing(clientOf(t, connect(server, once)).client.getJson('/')), {
    reason: 'unauthenticated',
    status: 401,
    message: /its plugin failed/,
  });
});

t.test('a refused request is not repeated', async t => {
  const expected = { 400: 'server-error', 403: 'forbidden', 404: 'not-served', 410: 'expired' } as const;
  for (const [status, reason] of Object.entries(expected)) {
    const { client, requests } = await scripted(t, () => Number(status));
    t.match(await failing(client.getJson('/')), { reason, status: Number(status), message: new RegExp(status) });
    t.equal(requests.length, 1);
  }
});

t.test('a refusal names the user in the answer of the server', async t => {
  const message = 'pods is forbidden: User "system:serviceaccount:ci:gate" cannot list resource "pods"';
  const { client } = await scripted(t, (_, response) =>
    response.writeHead(403).end(JSON.stringify({ kind: 'Status', message })),
  );
  t.equal((await failing(client.getJson('/'))).message, 'refused (403) to system:serviceaccount:ci:gate');
});

t.test('a redirect is not followed, so that no other server gets the credentials', async t => {
  const elsewhere = await serve(t, () => ({ kind: 'PodList' }));
  for (const status of [301, 302, 303, 307, 308]) {
    const { client, requests } = await scripted(t, (_, response) =>
      response.writeHead(status, { location: `${elsewhere.server}/pods` }).end(),
    );
    t.match(await failing(client.getJson('/')), { reason: 'server-error', status });
    t.equal(requests.length, 1);
  }
  t.equal(elsewhere.requests.length, 0);
});

t.test('a truncated answer is a failure, even if its text is valid JSON', async t => {
  const cuts: Readonly<Record<string, Handler>> = {
    'shorter than its Content-Length': (_, response) => {
      response.writeHead(200, { 'content-length': 100 });
      response.write('{"items":[]}', () => response.socket?.end());
    },
    'without its last chunk': (_, response) => {
      response.writeHead(200, { 'content-type': 'application/json' });
      response.write('{"items":[]}', () => response.socket?.end());
    },
    'cut off': (_, response) => {
      response.writeHead(200, { 'content-length': 100 });
      response.write('{"items":[]}', () => response.socket?.resetAndDestroy());
    },
    'without a head': (_, response) => response.socket?.end(),
  };
  for (const [how, handler] of Object.entries(cuts)) {
    const { client, requests } = await scripted(t, handler);
    t.match(await failing(client.getJson('/')), { reason: 'truncated', status: undefined }, how);
    t.equal(requests.length, 4, 'it was asked again');
  }
});

t.test('a complete answer at the second attempt counts', async t => {
  const { client } = await scripted(t, (_, response, count) => {
    if (count === 1) return response.writeHead(200, { 'content-length': 100 }).write('{', () => response.socket?.end());
    return { whole: true };
  });
  t.same((await client.getJson('/')).json, { whole: true });
});

t.test('an answer that is not JSON is malformed', async t => {
  const cases = [
    ['{"items":[', 'application/json', 'expected JSON, found broken JSON'],
    ['<html>log in</html>', 'text/html; charset=utf-8', 'expected JSON, found text/html; charset=utf-8'],
    ['', 'application/json', 'expected JSON, found nothing'],
  ] as const;
  for (const [body, type, message] of cases) {
    const { client, requests } = await scripted(t, (_, response) =>
      response.writeHead(200, { 'content-type': type }).end(body),
    );
    t.same(await failing(client.getJson('/')), { reason: 'malformed', status: 200, message });
    t.equal(requests.length, 1);
  }
});

t.test('a character that is split between two chunks is decoded correctly', async t => {
  const { client } = await scripted(t, (_, response) => {
    const bytes = Buffer.from(JSON.stringify({ name: 'Zoë 🐳' }));
    response.writeHead(200, { 'content-type': 'application/json' });
    const send = (i: number): void => {
      if (i < bytes.length) response.write(bytes.subarray(i, i + 1), () => setImmediate(send, i + 1));
      else response.end();
    };
    send(0);
  });
  t.same((await client.getJson('/')).json, { name: 'Zoë 🐳' });
});

t.test('an endless answer is too large, and its connection is closed at the limit', async t => {
  const chunk = Buffer.alloc(1024 * 1024, ' ');
  let [sent, stopped] = [0, Promise.resolve() as Promise<unknown>];
  const { client, requests } = await scripted(t, (_, response) => {
    stopped = once(response, 'close');
    response.writeHead(200, { 'content-type': 'application/json' });
    const send = (): void => {
      if (!response.destroyed) response.write(chunk, () => setImmediate(send));
      sent += chunk.length;
    };
    send();
  });
  t.match(await failing(client.getJson('/')), {
    reason: 'too-large',
    message: 'the answer is larger than 67108864 bytes',
  });
  await stopped;
  t.ok(sent > 64 * 1024 * 1024);
  t.equal(requests.length, 1, 'the request is not repeated');
});

t.test('a request without an answer times out', async t => {
  const { client, requests } = await scripted(t, () => undefined, { timeout: 20 });
  t.same(await failing(client.getJson('/')), {
    reason: 'timeout',
    status: undefined,
    message: 'timed out after 0.02 s',
  });
  t.equal(requests.length, 2, 'the request is repeated once');
});

t.test('if the server hangs, waiting requests are not sent', async t => {
  const { client, requests } = await scripted(t, ({ url }) => (url === '/fine' ? {} : undefined), { timeout: 2_000 });
  const all = await Promise.all(Array.from({ length: 100 }, () => failing(client.getJson('/'))));
  t.ok(requests.length <= 8 + 3, `${requests.length} requests: two rounds of four, and what was under way by then`);
  t.match(all[99], { reason: 'timeout', message: 'the server did not answer earlier requests' });
  t.same((await client.getJson('/fine')).json, {}, 'new requests are sent again');
});

t.test('if only some requests hang, all others are sent', async t => {
  const { client } = await scripted(t, ({ url }) => (url === '/slow' ? undefined : {}), { timeout: 2_000 });
  const slow = Array.from({ length: 3 }, () => failing(client.getJson('/slow')));
  const others = Array.from({ length: 50 }, () => client.getJson('/'));
  t.equal((await Promise.all(others)).length, 50);
  t.match(await Promise.all(slow), [{ reason: 'timeout' }, { reason: 'timeout' }, { reason: 'timeout' }]);
});

t.test('if one kubelet hangs, only requests to this kubelet are stopped', async t => {
  const { client, requests } = await scripted(t, ({ url }) => (url === '/lost' ? undefined : {}), { timeout: 2_000 });
  const ask = (node: string) => client.getText(`/${node}`, { node });
  const lost = Array.from({ length: 20 }, () => failing(ask('lost')));
  const fine = Array.from({ length: 20 }, () => ask('fine'));
  t.match((await Promise.all(lost))[19], {
    reason: 'timeout',
    message: 'the kubelet of Node lost did not answer earlier requests',
  });
  t.equal((await Promise.all(fine)).length, 20);
  t.ok(requests.filter(({ url }) => url === '/lost').length <= 4, 'only the parallel requests were sent');
});

t.test('if all kubelets hang, requests to the server are still sent', async t => {
  const { client, requests } = await scripted(t, ({ url }) => (url === '/readyz' ? {} : undefined), { timeout: 2_000 });
  const lost = Array.from({ length: 50 }, (_, i) => failing(client.getText('/log', { node: `node-${i}` })));
  const ready = client.getText('/readyz', {});
  t.match((await Promise.all(lost))[49], {
    reason: 'timeout',
    message: /^the kubelets did not answer earlier requests/,
  });
  t.equal((await ready).status, 200);
  t.ok(requests.length <= 8 + 3 + 1, `${requests.length} requests`);
});

t.test('after the time limit of the run, requests fail with this reason', async t => {
  const controller = new AbortController();
  const reason = new DOMException('the run reached its limit', 'TimeoutError');
  const { client, requests } = await scripted(t, () => controller.abort(reason), { signal: controller.signal });
  const expected = { reason: 'timeout', status: undefined, message: 'the run reached its limit' };
  t.same(await failing(client.getJson('/')), expected);
  t.same(await failing(client.getJson('/')), expected);
  t.equal(requests.length, 1);
});

t.test('the timeout includes the whole answer, even if the answer has begun', async t => {
  const { client } = await scripted(
    t,
    (_, response) => {
      response.writeHead(200, { 'content-type': 'application/json' });
      const trickle = (): void => {
        if (!response.destroyed) response.write(' ', () => setImmediate(trickle));
      };
      trickle();
    },
    { timeout: 50 },
  );
  t.match(await failing(client.getJson('/')), { reason: 'timeout' });
});

t.test('after an interruption, no request is sent', async t => {
  const controller = new AbortController();
  const { client, requests } = await scripted(t, () => controller.abort(), { signal: controller.signal });
  t.match(await failing(client.getJson('/')), { reason: 'interrupted', message: 'the run was interrupted' });
  t.match(await failing(client.getJson('/')), { reason: 'interrupted' });
  t.equal(requests.length, 1);
});

t.test('an interruption ends the pause before the next attempt', async t => {
  const controller = new AbortController();
  const asked = gate();
  const { server, requests } = await serve(t, ({ url }, response) => {
    if (url === '/now') return {};
    asked.open();
    return response.writeHead(503, { 'retry-after': '30' }).end();
  });
  const { client } = clientOf(t, connect(server), { signal: controller.signal, wait: undefined });
  const answer = failing(client.getJson('/'));
  await asked.passed;
  await clientOf(t, connect(server)).client.getJson('/now');
  controller.abort();
  t.match(await answer, { reason: 'interrupted' });
  t.same(
    requests.map(({ url }) => url),
    ['/', '/now'],
  );
});

t.test('a closed port is unreachable after several attempts', async t => {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  listener.close();
  await once(listener, 'close');
  const { client, waits } = clientOf(t, connect(`http://127.0.0.1:${port}`));
  t.match(await failing(client.getJson('/')), { reason: 'unreachable', status: undefined, message: /ECONNREFUSED/ });
  t.equal(waits.length, 3);
});

t.test('a server that does not speak HTTP is unreachable or truncated', async t => {
  const listener = createServer(socket => socket.end('SSH-2.0-OpenSSH_9.6\r\n')).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  t.teardown(() => listener.close());
  const { port } = listener.address() as AddressInfo;
  const plain = clientOf(t, connect(`http://127.0.0.1:${port}`));
  t.match((await failing(plain.client.getJson('/'))).reason, /^(unreachable|truncated)$/);
  const { server } = await serve(t, () => ({}));
  const secure = clientOf(t, connect(server.replace('http:', 'https:')));
  t.match((await failing(secure.client.getJson('/'))).reason, /^(unreachable|truncated)$/);
});

t.test('closing the client closes its connections', async t => {
  const { client, requests } = await scripted(t, () => ({}));
  await client.getJson('/');
  const { socket } = requests[0] ?? {};
  const closed = socket && once(socket, 'close');
  await client.close();
  await closed;
  t.equal(socket?.destroyed, true);
});

/** Starts a proxy and returns its port and the requests to it. */
async function proxying(t: Test): Promise<{ readonly port: number; readonly asked: string[] }> {
  const asked: string[] = [];
  const note = ({ method, url, headers }: IncomingMessage): unknown =>
    asked.push(`${method} ${url} ${headers['proxy-authorization']}`);
  const proxy = createHttpServer((request, response) => {
    note(request);
    const { authorization } = request.headers;
    ask(request.url ?? '', { headers: { ...(authorization && { authorization }) } }, answer =>
      answer.pipe(response),
    ).end();
  });
  proxy.on('connect', (request: IncomingMessage, socket: Socket) => {
    note(request);
    const [host, port] = request.url?.split(':') ?? [];
    const onward = connectTo(Number(port), host, () => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      onward.pipe(socket).pipe(onward);
    });
    for (const end of [socket, onward]) end.on('error', () => {});
  });
  proxy.listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  t.teardown(() => {
    proxy.closeAllConnections();
    proxy.close();
  });
  return { port: (proxy.address() as AddressInfo).port, asked };
}

t.test('an http server is reached through a proxy without a tunnel', async t => {
  const { server } = await serve(t, () => ({ fine: true }));
  const { port, asked } = await proxying(t);
  const { client } = clientOf(t, { ...connect(server), proxy: `http://bob:p%40ss@127.0.0.1:${port}` });
  t.same((await client.getJson('/version')).json, { fine: true });
  t.same(asked, [`GET ${server}/version Basic ${btoa('bob:p@ss')}`]);
});

t.test('an https server is reached through a tunnel, and its certificate is verified', async t => {
  const tls = join(packageRoot, 'test/sources/tls');
  const cert = readFileSync(join(tls, 'server.crt'));
  const secure = createSecureServer({ cert, key: readFileSync(join(tls, 'server.key')) }, ({ headers }, response) =>
    response.end(JSON.stringify({ as: headers.authorization })),
  ).listen(0, '127.0.0.1');
  await once(secure, 'listening');
  t.teardown(() => {
    secure.closeAllConnections();
    secure.close();
  });
  const server = `https://127.0.0.1:${(secure.address() as AddressInfo).port}`;
  const { port, asked } = await proxying(t);
  const through = (ca?: Buffer): Connection => ({
    ...connect(server, () =>
      Promise.resolve({
        headers: { Authorization: 'Bearer planted' },
        tls: { ...(ca && { ca }), rejectUnauthorized: true },
      }),
    ),
    proxy: `http://bob@127.0.0.1:${port}`,
  });
  t.same((await clientOf(t, through(cert)).client.getJson('/version')).json, { as: 'Bearer planted' });
  t.same(asked, [`CONNECT ${server.slice('https://'.length)} Basic ${btoa('bob:')}`]);
  t.match(await failing(clientOf(t, through()).client.getJson('/version')), {
    reason: 'unreachable',
    message: /certificate/,
  });

  const { client } = clientOf(t, { ...through(cert), proxy: undefined });
  t.equal(client.serverCertificate, undefined);
  await client.getJson('/version');
  t.match(client.serverCertificate, { valid_from: / GMT$/, valid_to: / GMT$/ }, 'a direct connection shows it');
});

t.test('a server is reached through a SOCKS proxy', async t => {
  const { server } = await serve(t, () => ({ fine: true }));
  const { port: behind } = new URL(server);
  // RFC 1928: a greeting and its answer, then the address and its answer. After that, the connection leads to the server.
  const socks = createServer(socket => {
    socket.on('error', () => {});
    socket.once('data', () => {
      socket.write(Buffer.from([5, 0]));
      socket.once('data', request => {
        t.same([...request.subarray(0, 8)], [5, 1, 0, 1, 127, 0, 0, 1]);
        const onward = connectTo(request.readUInt16BE(8), '127.0.0.1', () => {
          socket.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
          onward.pipe(socket).pipe(onward);
        });
        onward.on('error', () => {});
        t.equal(request.readUInt16BE(8), Number(behind));
      });
    });
  }).listen(0, '127.0.0.1');
  await once(socks, 'listening');
  t.teardown(() => socks.close());
  const proxy = `socks5://127.0.0.1:${(socks.address() as AddressInfo).port}`;
  t.same((await clientOf(t, { ...connect(server), proxy }).client.getJson('/version')).json, { fine: true });
});

t.test('an unsupported proxy is refused without its password in the message', async t => {
  const { client } = clientOf(t, { ...connect('https://127.0.0.1:1'), proxy: 'ftp://bob:planted@127.0.0.1' });
  t.same(await failing(client.getJson('/version')), {
    reason: 'unreachable',
    status: undefined,
    message: 'expected an http, https or socks5 proxy, found ftp:',
  });
});

t.test('the message about an unreachable proxy does not contain its password', async t => {
  const serving = await serve(t, () => ({}));
  const proxy = 'http://bob:planted@127.0.0.1:1';
  const { client } = clientOf(t, { ...connect(serving.server), proxy });
  const { message } = await failing(client.getJson('/version'));
  t.notMatch(message, 'planted');
  t.same(serving.requests, []);
});
