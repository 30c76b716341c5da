import t from 'tap';
import { isInZone, pluginsIn } from '../../src/sdk/corefile.ts';

t.test('a zone contains its hosts, with and without a dot at the end', async t => {
  for (const zone of ['.', 'cluster.local', 'cluster.local.', 'db.cluster.local.'])
    t.equal(isInZone('db.cluster.local', zone), true, zone);
  for (const zone of ['local.db', 'luster.local', 'b.cluster.local.'])
    t.equal(isInZone('db.cluster.local', zone), false, zone);
});

t.test('the plugins of a Corefile are parsed with the zones of their server block', async t => {
  const corefile =
    'dns://cluster.local.:53, . {\n  errors # all\n  hosts /etc/hosts {\n    fallthrough "a b"\n  }\n}\n';
  const zones = ['cluster.local', '.'];
  t.same(pluginsIn(corefile), [
    { name: 'errors', args: [], options: [], zones },
    { name: 'hosts', args: ['/etc/hosts'], options: [['fallthrough', 'a b']], zones },
  ]);
});
