import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { parse } from 'yaml';

/** A way to a cluster that knows what was asked on it, and that can fail. */
export interface CountingProxy {
  /** `GET /api/v1/pods?limit=500`. */
  readonly asked: readonly string[];
  /** The bytes of all answers so far. */
  readonly bytes: () => number;
  /** Requests that match get this status instead of an answer. */
  refuses: readonly [request: RegExp, status: number] | undefined;
  /** Ends all connections. */
  readonly cut: () => void;
  /** Open answers to such requests get no more data, and do not end. A firewall that forgets a connection does that. */
  readonly freeze: (request: RegExp) => void;
  readonly close: () => void;
}

/** Stands in front of the cluster of a kubeconfig; writes another kubeconfig, which leads to it. */
export async function countingProxy(kubeconfig: string, written: string): Promise<CountingProxy> {
  const { clusters, users } = parse(readFileSync(kubeconfig, 'utf8'));
  const [{ cluster }, { user }] = [clusters[0], users[0]];
  const decoded = (text: string | undefined) => (text === undefined ? undefined : Buffer.from(text, 'base64'));
  const agent = new Agent({
    keepAlive: true,
    rejectUnauthorized: !cluster['insecure-skip-tls-verify'],
    ca: decoded(cluster['certificate-authority-data']),
    cert: decoded(user['client-certificate-data']),
    key: decoded(user['client-key-data']),
  });
  const asked: string[] = [];
  const open = new Map<IncomingMessage, string>();
  let bytes = 0;
  const server = createServer((from, to) => {
    const { method = 'GET', url = '' } = from;
    asked.push(`${method} ${url}`);
    if (proxy.refuses?.[0].test(url)) return void to.writeHead(proxy.refuses[1]).end();
    const { host: _, ...own } = from.headers;
    const headers = { ...own, ...(user.token && { authorization: `Bearer ${user.token}` }) };
    const onward = request(new URL(url, cluster.server), { agent, headers, method });
    onward.on('response', answer => {
      open.set(answer, url);
      to.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
      answer.on('data', chunk => (bytes += chunk.length)).on('close', () => open.delete(answer));
      answer.pipe(to);
    });
    onward.on('error', () => to.destroy());
    to.on('close', () => to.writableFinished || onward.destroy());
    from.pipe(onward);
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  writeFileSync(
    written,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'c', cluster: { server: address } }],
      contexts: [{ name: 'c', context: { cluster: 'c' } }],
      'current-context': 'c',
    }),
    { mode: 0o600 },
  );
  const proxy: CountingProxy = {
    asked,
    bytes: () => bytes,
    refuses: undefined,
    cut: () => server.closeAllConnections(),
    freeze: pattern => {
      for (const [answer, url] of open) if (pattern.test(url)) answer.unpipe();
    },
    close: () => {
      server.close();
      server.closeAllConnections();
      agent.destroy();
    },
  };
  return proxy;
}
