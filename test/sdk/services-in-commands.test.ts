import t from 'tap';
import { EvidenceReader } from '../../src/evidence/evidence-reader.ts';
import { Table } from '../../src/evidence/table.ts';
import type { Pod } from '../../src/resources/pod.ts';
import { Service } from '../../src/resources/service.ts';
import { formatRef } from '../../src/resources/to-ref.ts';
import type { Reader } from '../../src/sdk/reader.ts';
import { servicesInCommands } from '../../src/sdk/services.ts';
import { collectFixture } from '../../src/sources/fixture.ts';

const service = (namespace: string, name: string, selector?: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { namespace, name },
  spec: { selector },
});
const services = [
  service('shop', 'db'),
  service('shop', 'web', { app: 'web' }),
  service('cache', 'redis'),
  service('conf', 'nginx'),
];
const evidence = new EvidenceReader([new Table(collectFixture(services, Service, new Set()))]);
const pod = { kind: 'Pod', metadata: { name: 'web-1', namespace: 'shop', labels: { app: 'web' } } } as unknown as Pod;

const cases: readonly (readonly [string, readonly string[], readonly string[]])[] = [
  ['a word', ['sh', '-c', 'until nslookup db; do sleep 2; done'], ['Service shop/db']],
  ['a URL', ['--url=postgres://user@db:5432/shop?sslmode=off'], ['Service shop/db']],
  ['a Service with its namespace', ['nc', '-z', 'db.shop', '5432'], ['Service shop/db']],
  ['a Service of another namespace, with a port', ['--cache=redis.cache:6379'], ['Service cache/redis']],
  [
    'a Service of another namespace, by its fully qualified name',
    ['redis.cache.svc.cluster.local.', 'redis.cache.svc'],
    ['Service cache/redis'],
  ],
  ['a file is not a Service of the namespace conf', ['-c', '/etc/nginx.conf'], []],
  ['an external host is not a Service', ['curl', 'https://redis.cache.example.com:443'], []],
  ['a part of a word is not a Service', ['--db-name=my-db', 'dbs', 'xdb'], []],
  ['a Service that selects the Pod itself is ignored', ['http://web:8080'], []],
  ['a Service that does not exist is ignored', ['nslookup', 'orders'], []],
  ['each Service is named once', ['db', 'db:5432'], ['Service shop/db']],
];

for (const [name, args, refs] of cases)
  t.test(name, async t =>
    t.same(
      servicesInCommands(pod, [{ args }], evidence.reader as Pick<Reader<typeof Service>, 'get'>).map(formatRef),
      refs,
    ),
  );

t.test('a container without a command names no Service', async t =>
  t.same(servicesInCommands(pod, [{}], evidence.reader as Pick<Reader<typeof Service>, 'get'>), []),
);
