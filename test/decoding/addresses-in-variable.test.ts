import t from 'tap';
import { addressesInVariable } from '../../src/decoding/addresses-in-variable.ts';
import { decode } from '../../src/decoding/decode.ts';
import { fromRecordedJson, toRecordedJson } from '../../src/decoding/hidden-values.ts';
import { Pod } from '../../src/resources/pod.ts';

t.test('an environment variable exposes only the hosts in its value', t => {
  const cases: readonly (readonly [name: string, value: unknown, addresses: readonly string[]])[] = [
    ['DB_HOST', 'db', ['db']],
    ['DB_URL', 'postgres://shop:hunter2@db:5432/orders?sslmode=off', ['db:5432']],
    ['SPRING_DATASOURCE_URL', 'jdbc:mysql://db.data:3306/orders', ['db.data:3306']],
    ['KAFKA_BOOTSTRAP_SERVERS', 'kafka-0:9092, kafka-1:9092', ['kafka-0:9092', 'kafka-1:9092']],
    ['SLACK_URL', 'https://hooks.example.com/services/T0/B0/hunter2', ['hooks.example.com']],
    ['CART_SERVICE', 'cart:80', ['cart:80']],
    ['OTEL_SERVICE', 'cart', []],
    ['PASSWORD', 'admin:1234', []],
    ['DB_HOST', '$(POD_IP)', []],
    ['DB_HOST', 'two words', []],
    ['DB_HOST', undefined, []],
  ];
  for (const [name, value, addresses] of cases) t.same(addressesInVariable(name, value), addresses, `${name}=${value}`);
  t.end();
});

t.test('a recording keeps the addresses, and no value', t => {
  const env = [{ name: 'DB_URL', value: 'postgres://shop:hunter2@db:5432/orders' }];
  const pod = decode(Pod, { metadata: { name: 'a', namespace: 'shop' }, spec: { containers: [{ name: 'web', env }] } });
  const recorded = toRecordedJson(pod, new Set());
  t.notMatch(recorded, 'hunter2');
  const again = decode(Pod, fromRecordedJson(recorded));
  t.same(again.spec.containers[0].env[0].addresses, ['db:5432']);
  t.throws(() => again.spec.containers[0].env[0].value);
  t.end();
});
