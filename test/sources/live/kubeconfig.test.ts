import { join } from 'node:path';
import t from 'tap';
import { KubeConfig } from '../../../src/sources/live/client-node.ts';
import { readKubeconfig } from '../../../src/sources/live/kubeconfig.ts';

const text = `
current-context: staging
contexts:
  - { name: staging, context: { cluster: a, user: by-certificate, namespace: shop } }
  - { name: production, context: { cluster: b, user: by-exec } }
  - { name: ci, context: { cluster: b, user: by-token } }
clusters:
  - name: a
    cluster: { server: 'https://127.0.0.1:6443', certificate-authority: pki/ca.crt, tls-server-name: api.example }
  - name: b
    cluster: { server: 'https://127.0.0.2:6443', certificate-authority-data: Y2E=, proxy-url: 'http://127.0.0.3:3128' }
users:
  - { name: by-certificate, user: { client-certificate: ../user.crt, client-key: /keys/user.key } }
  - { name: by-token, user: { token: abc } }
  - { name: by-exec, user: { exec: { command: login, args: [token, --json] } } }
`;

t.test('our reader and @kubernetes/client-node read a kubeconfig alike', async t => {
  const kubeconfig = join(t.testdir({ config: text }), 'config');
  const library = new KubeConfig();
  library.loadFromFile(kubeconfig);
  const { currentContext, contexts, clusters, users } = readKubeconfig({ kubeconfig });
  t.equal(currentContext, library.getCurrentContext());
  t.same(
    [...contexts.values()].map(one => [one.name, one.text('cluster'), one.text('user'), one.text('namespace')]),
    library.getContexts().map(({ name, cluster, user, namespace }) => [name, cluster, user, namespace]),
  );
  t.same(
    [...clusters.values()].map(one => [
      ...['server', 'certificate-authority-data', 'tls-server-name', 'proxy-url'].map(field => one.text(field)),
      one.path('certificate-authority'),
    ]),
    library.getClusters().map(one => [one.server, one.caData, one.tlsServerName, one.proxyUrl, one.caFile]),
  );
  t.same(
    [...users.values()].map(one => [
      ...['client-certificate', 'client-key'].map(field => one.path(field)),
      one.text('token'),
      one.child('exec')?.texts('args'),
    ]),
    library.getUsers().map(one => [one.certFile, one.keyFile, one.token, one.exec?.args]),
  );
});
