import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { KubefaultError } from '../../../src/errors.ts';
import { type Connection, loadConnection as load } from '../../../src/sources/live/connection.ts';
import type { KubeconfigOptions } from '../../../src/sources/live/kubeconfig.ts';

const server = 'https://127.0.0.1:6443';
const never = new AbortController().signal;
const loadConnection = (
  options: KubeconfigOptions,
): Omit<Connection, 'authorize'> & { readonly authorize: () => ReturnType<Connection['authorize']> } => {
  const connection = load(options);
  return { ...connection, authorize: () => connection.authorize(never) };
};
type Parts = { readonly cluster?: object; readonly user?: object; readonly more?: object };
/** A kubeconfig with one context, as JSON. */
const kubeconfig = ({ cluster = {}, user = { token: 'planted' }, more = {} }: Parts = {}): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'lab', cluster: { server, ...cluster } }],
    users: [{ name: 'alice', user }],
    contexts: [{ name: 'here', context: { cluster: 'lab', user: 'alice' } }],
    'current-context': 'here',
    ...more,
  });
const write = (t: Test, text: string): string => join(t.testdir({ config: text }), 'config');
const authorize = async (t: Test, parts: Parts) =>
  await loadConnection({ kubeconfig: write(t, kubeconfig(parts)) }).authorize();
const refusal = async (work: () => unknown): Promise<KubefaultError> => {
  try {
    await work();
  } catch (error) {
    if (error instanceof KubefaultError) return error;
    throw error;
  }
  throw new Error('nothing was refused');
};
/** Sets environment variables for one test. */
function setEnv(t: Test, variables: Readonly<Record<string, string | undefined>>): void {
  for (const [name, value] of Object.entries(variables)) {
    const before = process.env[name];
    const set = (to: string | undefined): void => {
      if (to === undefined) delete process.env[name];
      else process.env[name] = to;
    };
    set(value);
    t.teardown(() => set(before));
  }
}
/** Creates a credential plugin from a shell script. */
function plugin(t: Test, script: string): { readonly exec: { readonly command: string } } {
  const command = join(t.testdir({ plugin: `#!/bin/sh\n${script}\n` }), 'plugin');
  chmodSync(command, 0o755);
  return { exec: { command } };
}
/** Writes a kubeconfig into the folder of a plugin. */
function beside({ exec }: ReturnType<typeof plugin>, parts: Parts): string {
  const file = join(exec.command, '../config');
  writeFileSync(file, kubeconfig(parts));
  return file;
}
const credential = (status: object): string =>
  JSON.stringify({ apiVersion: 'client.authentication.k8s.io/v1', kind: 'ExecCredential', status });

t.test('a kubeconfig gives the server, the context and the credentials', async t => {
  const { server, context, proxy, authorize } = loadConnection({ kubeconfig: write(t, kubeconfig()) });
  t.same({ server, context, proxy }, { server: 'https://127.0.0.1:6443', context: 'here', proxy: undefined });
  const { headers, tls } = await authorize();
  t.same(headers, { Authorization: 'Bearer planted' });
  t.same(tls, { rejectUnauthorized: true });
});

t.test('the server loses its trailing slash and keeps its path', async t => {
  for (const [given, expected] of [
    ['https://127.0.0.1/', 'https://127.0.0.1'],
    ['https://127.0.0.1/k8s/clusters/c-1', 'https://127.0.0.1/k8s/clusters/c-1'],
  ] as const)
    t.equal(loadConnection({ kubeconfig: write(t, kubeconfig({ cluster: { server: given } })) }).server, expected);
});

t.test('the proxy-url of the cluster becomes the proxy', async t => {
  const file = write(t, kubeconfig({ cluster: { 'proxy-url': 'http://127.0.0.1:3128' } }));
  t.equal(loadConnection({ kubeconfig: file }).proxy, 'http://127.0.0.1:3128');
});

t.test('a user and password in a URL are neither used nor shown', async t => {
  for (const [given, expected] of [
    ['https://bob:planted@127.0.0.1:6443', server],
    ['https://planted@127.0.0.1:6443/', server],
    ['https://bob:planted@127.0.0.1/k8s/clusters/c-1', 'https://127.0.0.1/k8s/clusters/c-1'],
    ['https:bob:planted@127.0.0.1:6443', server],
  ] as const)
    t.equal(loadConnection({ kubeconfig: write(t, kubeconfig({ cluster: { server: given } })) }).server, expected);
  const proxy = 'http://bob:planted@127.0.0.1:3128';
  const file = write(t, kubeconfig({ cluster: { 'proxy-url': proxy } }));
  t.equal(loadConnection({ kubeconfig: file }).proxy, proxy, 'a proxy may need them');
  for (const [cluster, says] of [
    [
      { server: 'ftp://bob:planted@127.0.0.1:6443' },
      /server "<redacted>@127\.0\.0\.1:6443" of cluster lab is not a valid URL/,
    ],
    [
      { server: 'https//bob:pl@nted:planted@127.0.0.1' },
      /server "<redacted>@127\.0\.0\.1" of cluster lab is not a valid URL/,
    ],
    [{ 'proxy-url': 'bob:planted@127.0.0.1:3128' }, /proxy-url of cluster lab is not an http, https or socks5 URL/],
    [{ 'proxy-url': 'http://bob:planted@127 .0.0.1' }, /proxy-url of cluster lab is not an http, https or socks5 URL/],
  ] as const) {
    const { code, message } = await refusal(() => loadConnection({ kubeconfig: write(t, kubeconfig({ cluster })) }));
    t.equal(code, 'ERR_KUBECONFIG');
    t.match(message, says);
    t.notMatch(message, 'planted');
  }
});

t.test('errors about a kubeconfig do not contain its text', async t => {
  const path = t.testdir();
  const warnings: string[] = [];
  const emitWarning = process.emitWarning;
  process.emitWarning = warning => void warnings.push(String(warning));
  t.teardown(() => {
    process.emitWarning = emitWarning;
  });
  for (const text of [
    'clusters: []\ntoken: *planted',
    'clusters: []\ntoken: "planted',
    'clusters: []\ntoken: !planted a: b',
    'clusters: []\ntoken: @planted',
    'clusters: []\ntoken: a\n planted: b',
    '%planted\nclusters: []',
    'clusters: []\nplanted',
    '{"clusters":[],"token":"planted"',
  ]) {
    const file = join(path, 'config');
    writeFileSync(file, text);
    const { message, hint } = await refusal(() => loadConnection({ kubeconfig: file }));
    t.notMatch(message + hint, 'planted', text);
  }
  t.same(warnings, []);
});

t.test('--context wins over the current context', async t => {
  const more = {
    clusters: [
      { name: 'lab', cluster: { server } },
      { name: 'prod', cluster: { server: 'https://127.0.0.2' } },
    ],
    users: [
      { name: 'alice', user: { token: 'a' } },
      { name: 'bob', user: { token: 'b' } },
    ],
    contexts: [
      { name: 'here', context: { cluster: 'lab', user: 'alice' } },
      { name: 'there', context: { cluster: 'prod', user: 'bob' } },
    ],
  };
  const connection = loadConnection({ kubeconfig: write(t, kubeconfig({ more })), context: 'there' });
  t.equal(connection.server, 'https://127.0.0.2');
  t.match(await connection.authorize(), { headers: { Authorization: 'Bearer b' } });
});

t.test('a broken kubeconfig is an error with the name of the file', async t => {
  const path = t.testdir({ folder: {} });
  const cases: readonly (readonly [text: string, says: RegExp])[] = [
    ['clusters: [', /Flow sequence|expected/i],
    ['', /expected a kubeconfig/],
    ['# all is gone', /expected a kubeconfig/],
    ['clusters: {}', /clusters is not a list/],
    ['users: [{ user: {} }]', /users\[0\]\.name is missing/],
    ['users: [{ name: bob }, { name: bob }]', /users has bob twice/],
    ['just text', /expected a kubeconfig/],
    ['{"kind":"Pod"}', /expected a kubeconfig/],
    [kubeconfig({ more: { clusters: [{ name: 'lab' }] } }), /cluster lab has no server/],
    [
      kubeconfig({ more: { clusters: [{ name: 'other', cluster: { server } }] } }),
      /context here references a cluster that is not defined/,
    ],
    [kubeconfig({ more: { clusters: [] } }), /context here references a cluster that is not defined/],
    [kubeconfig({ more: { users: [] } }), /context here references a user that is not defined/],
    [kubeconfig({ more: { 'current-context': '' } }), /current-context is not set, and no --context/],
    [kubeconfig({ more: { 'current-context': undefined } }), /current-context is not set/],
    [kubeconfig({ more: { 'current-context': 'gone' } }), /no context "gone"; available contexts: here/],
    [kubeconfig({ more: { contexts: [] } }), /no context "here"; available contexts: none/],
    [kubeconfig({ cluster: { server: 6443 } }), /server of cluster lab is not a string/],
    [kubeconfig({ cluster: { server: 'localhost/api' } }), /server "localhost\/api" of cluster lab is not a valid URL/],
    [kubeconfig({ cluster: { server: 'ftp://127.0.0.1' } }), /is not a valid URL/],
  ];
  for (const [text, says] of cases) {
    const file = join(path, 'config');
    writeFileSync(file, text);
    const { code, message, exit } = await refusal(() => loadConnection({ kubeconfig: file }));
    t.same([code, exit], ['ERR_KUBECONFIG', 2], text);
    t.match(message, says);
    t.ok(message.startsWith(`kubeconfig ${file}: `), message);
  }
  t.match(await refusal(() => loadConnection({ kubeconfig: join(path, 'gone') })), {
    code: 'ERR_KUBECONFIG',
    message: /no such file/,
  });
  t.match(await refusal(() => loadConnection({ kubeconfig: join(path, 'folder') })), {
    code: 'ERR_KUBECONFIG',
    message: /is a directory/,
  });
});

t.test('the error for an unknown context lists the known contexts', async t => {
  const contexts = ['dev', 'staging'].map(name => ({ name, context: { cluster: 'lab', user: 'alice' } }));
  const file = write(t, kubeconfig({ more: { contexts } }));
  const { code, message } = await refusal(() => loadConnection({ kubeconfig: file, context: 'prod' }));
  t.equal(code, 'ERR_KUBECONFIG');
  t.match(message, /there is no context "prod"; available contexts: dev, staging/);
});

t.test('all impersonation fields become headers', async t => {
  const as = {
    as: 'bob',
    'as-uid': '7',
    'as-groups': ['ops', 'dev'],
    'as-user-extra': { 'acme.io/team (a)': ['x', 'y'] },
  };
  const expected = {
    'Impersonate-User': 'bob',
    'Impersonate-Uid': '7',
    'Impersonate-Group': ['ops', 'dev'],
    'Impersonate-Extra-acme.io%2Fteam%20%28a%29': ['x', 'y'],
  };
  const { headers } = await authorize(t, { user: { token: 'planted', ...as } });
  t.same(headers, { Authorization: 'Bearer planted', ...expected });
  const cluster = { server: 'http://127.0.0.1:8001' };
  t.same((await authorize(t, { cluster, user: { token: 'planted', ...as } })).headers, expected);
  t.match(await refusal(() => authorize(t, { user: { token: 'planted', 'as-groups': ['ops'] } })), {
    code: 'ERR_CREDENTIALS',
    message: /as-uid, as-groups or as-user-extra is set without "as"/,
  });
});

t.test('a user without credentials is an error', async t => {
  for (const user of [
    {},
    { token: '' },
    { 'client-certificate-data': 'QQ==' },
    { 'client-key-data': 'QQ==' },
    { as: 'bob' },
  ]) {
    const { code, message, exit } = await refusal(() => authorize(t, { user }));
    t.same([code, exit], ['ERR_CREDENTIALS', 2], JSON.stringify(user));
    t.match(message, /user alice of context here: no token, client certificate or credential plugin/);
  }
});

t.test('a login by OIDC gives its token until the token expires', async t => {
  const oidc = (expires: number): object => {
    const parts = ['{"alg":"RS256"}', JSON.stringify({ exp: Math.round(expires / 1000) }), 'signature'];
    const token = parts.map(part => Buffer.from(part).toString('base64url')).join('.');
    return { 'auth-provider': { name: 'oidc', config: { 'client-id': 'kubernetes', 'id-token': token } } };
  };
  const { headers } = await authorize(t, { user: oidc(Date.now() + 60_000) });
  t.match(headers, { Authorization: /^Bearer [\w-]+\.[\w-]+\.[\w-]+$/ });
  const expired = { code: 'ERR_CREDENTIALS', message: /the OIDC token has expired/, hint: /kubectl .*auth whoami/ };
  t.match(await refusal(() => authorize(t, { user: oidc(Date.now() - 60_000) })), expired);
  const empty = { 'auth-provider': { name: 'oidc', config: {} } };
  t.match(await refusal(() => authorize(t, { user: empty })), expired);
});

t.test('a token file is found beside the kubeconfig, and read again for new credentials', async t => {
  const path = t.testdir({ sub: { config: kubeconfig({ user: { tokenFile: 'token' } }), token: 'first\n' } });
  const connection = loadConnection({ kubeconfig: join(path, 'sub/config') });
  t.same((await connection.authorize()).headers, { Authorization: 'Bearer first' });
  writeFileSync(join(path, 'sub/token'), 'second\n');
  t.same((await connection.authorize()).headers, { Authorization: 'Bearer second' });
  writeFileSync(join(path, 'sub/token'), '\n');
  t.match(await refusal(connection.authorize), { code: 'ERR_CREDENTIALS', message: /no token, client certificate/ });
  rmSync(join(path, 'sub/token'));
  t.match(await refusal(connection.authorize), { code: 'ERR_CREDENTIALS', message: /no such file/ });
});

t.test('a token file that is not empty is preferred to a token', async t => {
  const user = { token: 'old', tokenFile: 'token' };
  const path = t.testdir({ config: kubeconfig({ user }), token: 'renewed' });
  const { authorize } = loadConnection({ kubeconfig: join(path, 'config') });
  t.same((await authorize()).headers, { Authorization: 'Bearer renewed' });
  writeFileSync(join(path, 'token'), '');
  t.same((await authorize()).headers, { Authorization: 'Bearer old' });
  rmSync(join(path, 'token'));
  t.same((await authorize()).headers, { Authorization: 'Bearer old' });
});

t.test('a token loses its trailing newline', async t => {
  const { headers } = await authorize(t, { user: { token: 'planted\n' } });
  t.same(headers, { Authorization: 'Bearer planted' });
});

t.test('a user name and a password become Basic credentials', async t => {
  const { headers } = await authorize(t, { user: { username: 'a', password: 'b' } });
  t.same(headers, { Authorization: `Basic ${Buffer.from('a:b').toString('base64')}` });
});

t.test('certificates are read from files and from the kubeconfig', async t => {
  const user = { 'client-certificate': 'pki/alice.crt', 'client-key': 'pki/alice.key' };
  const config = kubeconfig({ cluster: { 'certificate-authority': 'pki/ca.crt', 'tls-server-name': 'api.lab' }, user });
  const path = t.testdir({ config, pki: { 'ca.crt': 'CA', 'alice.crt': 'CERT', 'alice.key': 'KEY' } });
  const { headers, tls } = await loadConnection({ kubeconfig: join(path, 'config') }).authorize();
  t.same(headers, {});
  t.same(
    [tls.ca, tls.cert, tls.key].map(value => String(value)),
    ['CA', 'CERT', 'KEY'],
  );
  t.equal(tls.servername, 'api.lab');
  const inside = await authorize(t, {
    cluster: { 'certificate-authority-data': btoa('CA') },
    user: { 'client-certificate-data': btoa('CERT'), 'client-key-data': btoa('KEY') },
  });
  t.same(
    [inside.tls.ca, inside.tls.cert, inside.tls.key].map(value => String(value)),
    ['CA', 'CERT', 'KEY'],
  );
  const gone = { 'client-certificate': 'pki/gone.crt', 'client-key': 'pki/gone.key' };
  t.match(await refusal(() => authorize(t, { user: gone })), { code: 'ERR_CREDENTIALS', message: /no such file/ });
});

t.test('only the kubeconfig turns off the verification of the server, not the environment', async t => {
  setEnv(t, { NODE_TLS_REJECT_UNAUTHORIZED: '0' });
  t.equal((await authorize(t, {})).tls.rejectUnauthorized, true);
  t.equal((await authorize(t, { cluster: { 'insecure-skip-tls-verify': true } })).tls.rejectUnauthorized, false);
});

t.test('an http server gets no credentials and needs no user', async t => {
  const plugged = plugin(t, 'touch "$0.was-run"');
  for (const cluster of [
    { server: 'http://127.0.0.1:8001' },
    { server: 'http://127.0.0.1:8001', 'insecure-skip-tls-verify': true },
    { server: '127.0.0.1:8001' },
  ])
    for (const user of [{ token: 'planted' }, { username: 'a', password: 'b' }, { 'client-key': 'gone' }, {}, plugged])
      t.same(
        (await loadConnection({ kubeconfig: beside(plugged, { cluster, user }) }).authorize()).headers,
        {},
        JSON.stringify([cluster, user]),
      );
  t.notOk(existsSync(`${plugged.exec.command}.was-run`));
  const cluster = { server: 'localhost:8001' };
  const contexts = [{ name: 'here', context: { cluster: 'lab' } }];
  const connection = loadConnection({ kubeconfig: write(t, kubeconfig({ cluster, more: { users: null, contexts } })) });
  t.equal(connection.server, 'http://localhost:8001', 'an address without a scheme is http');
  t.same((await connection.authorize()).headers, {});
});

t.test('a plugin gives a token or a certificate, and runs again for new credentials', async t => {
  const user = plugin(
    t,
    `echo x >> "$(dirname "$0")/calls"; echo '${credential({ token: 'of-plugin', expirationTimestamp: '2999-01-01T00:00:00Z' })}'`,
  );
  const file = join(user.exec.command, '../config');
  writeFileSync(file, kubeconfig({ user }));
  const connection = loadConnection({ kubeconfig: file });
  t.match(await connection.authorize(), { headers: { Authorization: 'Bearer of-plugin' } });
  rmSync(join(user.exec.command, '../calls'));
  await connection.authorize();
  rmSync(join(user.exec.command, '../calls'));
  const certificate = plugin(t, `echo '${credential({ clientCertificateData: 'CERT', clientKeyData: 'KEY' })}'`);
  writeFileSync(file, kubeconfig({ user: certificate }));
  t.match(await loadConnection({ kubeconfig: file }).authorize(), { headers: {}, tls: { cert: 'CERT', key: 'KEY' } });
});

t.test('the error of a plugin does not contain its output', async t => {
  const scripts = [
    'echo planted-secret >&2; exit 1',
    'echo planted-secret',
    `echo '{"token":"planted-secret"}'`,
    `echo '${credential({})}'`,
    'echo planted-secret; kill -9 $$',
  ];
  for (const script of scripts) {
    const user = plugin(t, script);
    const file = join(user.exec.command, '../config');
    const legacy = { 'cmd-path': user.exec.command, 'cmd-args': 'planted', expiry: '2000-01-01T00:00:00Z' };
    for (const how of [
      user,
      { 'auth-provider': { name: 'exec', config: user } },
      { 'auth-provider': { name: 'gcp', config: legacy } },
    ]) {
      writeFileSync(file, kubeconfig({ user: how }));
      const { code, message, hint } = await refusal(loadConnection({ kubeconfig: file }).authorize);
      t.equal(code, 'ERR_CREDENTIALS', script);
      t.notMatch(message + hint, /planted/, script);
      t.match(
        message,
        /user alice of context here: (the credential plugin .* failed; run it yourself|no token, client certificate)/,
      );
    }
  }
});

t.test('the error for a missing plugin contains the installHint', async t => {
  const user = { exec: { command: '/nowhere/plugin', installHint: 'Install it from\n  https://acme.example' } };
  t.match(await refusal(() => authorize(t, { user })), {
    code: 'ERR_CREDENTIALS',
    message:
      /the credential plugin \/nowhere\/plugin failed: it is not installed\. Install it from https:\/\/acme\.example/,
  });
});

t.test('a plugin gets the same environment and arguments as from kubectl', async t => {
  const script = `#!/bin/sh
cat
printf '%s' "$KUBERNETES_EXEC_INFO" > "$(dirname "$0")/info"
echo '${credential({ token: 'TOKEN' })}' | sed "s/TOKEN/$1-$REGION/"
`;
  const path = t.testdir({ sub: { bin: { plugin: script }, 'ca.crt': 'CA' } });
  chmodSync(join(path, 'sub/bin/plugin'), 0o755);
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    interactiveMode: 'Never',
    command: './bin/plugin',
    args: ['login'],
    env: [
      { name: 'REGION', value: 'eu' },
      { name: 'KUBERNETES_EXEC_INFO', value: 'not this one' },
    ],
  };
  const cluster = {
    'certificate-authority': 'ca.crt',
    'tls-server-name': 'api.lab',
    'proxy-url': 'http://127.0.0.1:3128',
    extensions: [
      { name: 'other', extension: 1 },
      { name: 'client.authentication.k8s.io/exec', extension: { audience: 'lab' } },
    ],
  };
  const told = async (more: object, cluster: object): Promise<unknown> => {
    writeFileSync(join(path, 'sub/config'), kubeconfig({ cluster, user: { exec: { ...exec, ...more } } }));
    const { headers } = await loadConnection({ kubeconfig: join(path, 'sub/config') }).authorize();
    t.same(headers, { Authorization: 'Bearer login-eu' });
    return JSON.parse(readFileSync(join(path, 'sub/bin/info'), 'utf8'));
  };
  const { apiVersion } = exec;
  t.same(await told({}, cluster), { kind: 'ExecCredential', apiVersion, spec: { interactive: false } });
  t.same(await told({ provideClusterInfo: true }, cluster), {
    kind: 'ExecCredential',
    apiVersion,
    spec: {
      cluster: {
        server,
        'tls-server-name': 'api.lab',
        'certificate-authority-data': btoa('CA'),
        'proxy-url': 'http://127.0.0.1:3128',
        config: { audience: 'lab' },
      },
      interactive: false,
    },
  });
  t.match(await told({ provideClusterInfo: true }, {}), { spec: { cluster: { server, config: null } } });
});

t.test('a plugin does not run if the user has other credentials', async t => {
  const plugged = plugin(t, 'touch "$0.was-run"');
  const { exec } = plugged;
  const certificate = { 'client-certificate-data': btoa('CERT'), 'client-key-data': btoa('KEY') };
  for (const user of [{ token: 'planted' }, { username: 'a', password: 'b' }, certificate])
    t.ok(await loadConnection({ kubeconfig: beside(plugged, { user: { ...user, exec } }) }).authorize());
  t.notOk(existsSync(`${exec.command}.was-run`));
  await refusal(loadConnection({ kubeconfig: beside(plugged, { user: plugged }) }).authorize);
  t.ok(existsSync(`${exec.command}.was-run`));
});

t.test('the credential plugin is terminated when the run ends', async t => {
  const user = plugin(t, 'echo $$ > "$0.pid"; exec sleep 1000');
  const controller = new AbortController();
  const authorized = load({ kubeconfig: beside(user, { user }) }).authorize(controller.signal);
  const pid = `${user.exec.command}.pid`;
  while (!existsSync(pid) || readFileSync(pid, 'utf8') === '') await setImmediate();
  controller.abort();
  t.match(await refusal(() => authorized), { code: 'ERR_CREDENTIALS' });
  const isRunning = (): boolean => {
    try {
      return process.kill(Number(readFileSync(pid, 'utf8')), 0);
    } catch {
      return false;
    }
  };
  while (isRunning()) await setImmediate();
});

t.test('the files of KUBECONFIG are merged by the rules of kubectl', async t => {
  const path = t.testdir({
    a: kubeconfig(),
    sub: {
      // Has the same names as `a`. kubeadm writes equal names into all files.
      b: kubeconfig({
        user: { tokenFile: 'token' },
        more: {
          clusters: [
            { name: 'lab', cluster: { server: 'https://127.0.0.3' } },
            { name: 'prod', cluster: { server: 'https://127.0.0.2' } },
          ],
          contexts: [
            { name: 'here', context: { cluster: 'prod', user: 'bob' } },
            { name: 'there', context: { cluster: 'prod', user: 'bob' } },
          ],
          users: [
            { name: 'alice', user: { token: 'of-b', as: 'root' } },
            { name: 'bob', user: { tokenFile: 'token' } },
          ],
          'current-context': 'there',
        },
      }),
      token: 'of-bob',
    },
    contexts: JSON.stringify({ contexts: [{ name: 'both', context: { cluster: 'prod', user: 'alice' } }] }),
    empty: '',
    comment: '# nothing\n',
    nulls: 'apiVersion: v1\nkind: Config\nclusters: null\ncontexts:\nusers: []\ncurrent-context: ""\n',
    broken: 'clusters: [',
    pod: 'kind: Pod',
  });
  const use = (...files: string[]): void =>
    setEnv(t, { KUBECONFIG: files.map(file => file && join(path, file)).join(delimiter) });
  const asked = async (context?: string): Promise<unknown> => {
    const { server, context: chosen, authorize } = loadConnection({ context });
    return [chosen, server, (await authorize()).headers];
  };
  use('a', 'gone', '', 'sub/b', 'contexts');
  t.same(await asked(), ['here', server, { Authorization: 'Bearer planted' }], 'the first file wins');
  t.same(await asked('there'), ['there', 'https://127.0.0.2', { Authorization: 'Bearer of-bob' }]);
  t.same(await asked('both'), ['both', 'https://127.0.0.2', { Authorization: 'Bearer planted' }]);
  for (const first of ['gone', 'empty', 'comment', 'nulls', 'contexts']) {
    use(first, 'sub/b');
    t.match(await asked(), ['there', 'https://127.0.0.2'], first);
  }
  use('a', 'a');
  t.match(await asked(), ['here']);
  for (const [wrong, says] of [
    ['broken', /broken: /],
    ['pod', /pod: expected a kubeconfig/],
  ] as const) {
    use('a', wrong);
    t.match(await refusal(() => loadConnection({})), { code: 'ERR_KUBECONFIG', message: says });
  }
  use('gone', 'gone-too');
  t.match(await refusal(() => loadConnection({})), { code: 'ERR_KUBECONFIG', message: /gone: no such file/ });
  use('gone');
  t.equal(loadConnection({ kubeconfig: join(path, 'sub/b') }).context, 'there', '--kubeconfig wins');
  use('a', 'sub/b', 'contexts');
  t.match(await refusal(() => loadConnection({ context: 'nobody' })), {
    message: /there is no context "nobody"; available contexts: here, there, both$/,
  });
});

t.test('without KUBECONFIG, the file in the home directory is used, and never localhost:8080', async t => {
  const home = t.testdir({ full: { '.kube': { config: kubeconfig() } }, empty: {} });
  setEnv(t, { KUBECONFIG: undefined, HOME: join(home, 'full') });
  t.equal(loadConnection({}).context, 'here');
  setEnv(t, { HOME: join(home, 'empty') });
  t.match(await refusal(() => loadConnection({})), {
    code: 'ERR_KUBECONFIG_MISSING',
    exit: 2,
    hint: /--kubeconfig FILE/,
  });
  setEnv(t, { KUBECONFIG: '' });
  t.match(await refusal(() => loadConnection({})), { code: 'ERR_KUBECONFIG_MISSING' });
});

t.test('--in-cluster outside of a Pod is an error, even if there is a kubeconfig', async t => {
  setEnv(t, { KUBECONFIG: write(t, kubeconfig()) });
  t.match(await refusal(() => loadConnection({ inCluster: true })), {
    code: 'ERR_KUBECONFIG',
    message: /serviceaccount\/token: is missing/,
  });
});

t.test('a kubeconfig in the encoding of Windows PowerShell is read', t => {
  const path = t.testdir({ config: Buffer.from(`\ufeff${kubeconfig()}`, 'utf16le') });
  t.equal(loadConnection({ kubeconfig: join(path, 'config') }).context, 'here');
  t.end();
});
