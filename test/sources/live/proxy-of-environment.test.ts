import t from 'tap';
import { proxyOfEnvironment } from '../../../src/sources/live/proxy-of-environment.ts';

const proxy = 'http://proxy.lab:3128';
const other = 'http://other.lab:3128';

t.test('https servers use HTTPS_PROXY, and http servers use HTTP_PROXY', async t => {
  const both = { HTTPS_PROXY: proxy, HTTP_PROXY: other };
  t.equal(proxyOfEnvironment('https://api.lab:6443', both), proxy);
  t.equal(proxyOfEnvironment('http://api.lab:8080', both), other);
  t.equal(proxyOfEnvironment('https://api.lab:6443', { HTTP_PROXY: other }), undefined);
  t.equal(proxyOfEnvironment('https://api.lab:6443', { https_proxy: proxy }), proxy);
  t.equal(proxyOfEnvironment('https://api.lab:6443', { HTTPS_PROXY: proxy, https_proxy: other }), proxy);
  t.equal(proxyOfEnvironment('https://api.lab:6443', { HTTPS_PROXY: '', https_proxy: proxy }), proxy);
  t.equal(proxyOfEnvironment('https://api.lab:6443', {}), undefined);
});

t.test('a proxy without a scheme uses http, and an invalid URL is ignored', async t => {
  const of = (HTTPS_PROXY: string): string | undefined => proxyOfEnvironment('https://api.lab', { HTTPS_PROXY });
  t.equal(of('proxy.lab:3128'), 'http://proxy.lab:3128');
  t.equal(of('bob:secret@proxy.lab:3128'), 'http://bob:secret@proxy.lab:3128');
  t.equal(of('socks5://proxy.lab:1080'), 'socks5://proxy.lab:1080');
  t.equal(of('socks5h://proxy.lab:1080'), 'socks5://proxy.lab:1080');
  t.equal(of('http://proxy .lab'), undefined);
});

t.test('a server on this machine is reached without a proxy', async t => {
  for (const server of ['https://127.0.0.1:6443', 'https://127.8.9.1', 'https://localhost:6443', 'https://[::1]:6443'])
    t.equal(proxyOfEnvironment(server, { HTTPS_PROXY: proxy }), undefined, server);
});

t.test('NO_PROXY takes names, domains, addresses, networks and ports', async t => {
  const cases: readonly (readonly [server: string, excluded: string, not: string])[] = [
    ['https://api.lab:6443', 'api.lab', 'pi.lab'],
    ['https://api.lab:6443', 'lab', 'la'],
    ['https://api.lab:6443', '.lab', '.api.lab'],
    ['https://api.lab:6443', '*.lab', '*.api.lab'],
    ['https://api.lab:6443', 'API.LAB:6443', 'api.lab:443'],
    ['https://api.lab', 'api.lab:443', 'api.lab:80'],
    ['https://api.lab', '*', ''],
    ['https://api.lab', 'x, api.lab ,y', 'x;api.lab'],
    ['https://10.96.0.1', '10.96.0.0/12', '10.112.0.0/12'],
    ['https://10.96.0.1', '10.96.0.1', '10.96.0.10'],
    ['https://10.96.0.1:6443', '10.96.0.1:6443', '10.96.0.1:443'],
    ['https://10.96.0.1', '0.0.0.0/0', '10.96.0.0/33'],
    ['https://[fd00::1]', 'fd00::/8', '10.0.0.0/8'],
    ['https://[fd00::1]:6443', '[fd00::1]:6443', '[fd00::1]:443'],
    ['https://[fd00::1]', 'fd00:0::1', 'fd00::2'],
  ];
  for (const [server, excluded, not] of cases) {
    t.equal(proxyOfEnvironment(server, { HTTPS_PROXY: proxy, NO_PROXY: excluded }), undefined, excluded);
    t.equal(proxyOfEnvironment(server, { HTTPS_PROXY: proxy, no_proxy: excluded }), undefined, excluded);
    t.equal(proxyOfEnvironment(server, { HTTPS_PROXY: proxy, NO_PROXY: not }), proxy, not);
  }
});
