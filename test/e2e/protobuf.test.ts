import t, { type Test } from 'tap';
import { Agent, request } from 'undici';
import { ListReader } from '../../src/decoding/list-reader.ts';
import { isProtobuf, readProtobufPage } from '../../src/decoding/protobuf-page.ts';
import { messageOf } from '../../src/decoding/protobuf-schema.ts';
import { readPage } from '../../src/decoding/read-page.ts';
import * as exported from '../../src/resources/index.ts';
import { type AnyResource, isResource } from '../../src/resources/resource.ts';
import { listPath } from '../../src/sources/live/list-path.ts';
import { ClusterBuilder } from '../healthy/cluster-builder.ts';
import { kinds } from '../healthy/kinds/index.ts';
import { random } from '../random.ts';
import { missing, startApiServer } from './api-server.ts';
import { needs } from './needs.ts';
import { randomObject } from './random-objects.ts';

/** `PROTOBUF_SEED=7` makes other objects. */
const seed = Number(process.env['PROTOBUF_SEED'] ?? 1);

const resources = Object.values<unknown>(exported)
  .filter(isResource)
  .filter(resource => messageOf(resource) !== undefined);

/**
 * An object as text, with a mark in place of each hidden member. JSON.stringify would call the getters.
 *
 * Empty lists are left out: the objects of this test lie in etcd as JSON. Those of a real cluster lie there as protobuf,
 * which has no empty lists.
 */
function textOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  const members = Object.entries(Object.getOwnPropertyDescriptors(value))
    .filter(([, { enumerable, value }]) => enumerable && !(Array.isArray(value) && value.length === 0))
    .map(([key, member]) => `${key}: ${member.get ? 'hidden' : textOf(member.value)}`);
  return `${Array.isArray(value) ? 'list' : 'object'} { ${members.join(', ')} }`;
}

async function suite(): Promise<void> {
  t.setTimeout(300_000);
  const api = await startApiServer();
  t.teardown(api.stop);
  const dispatcher = new Agent({ connect: { rejectUnauthorized: false } });
  t.teardown(() => dispatcher.destroy());
  const answerOf = async (resource: AnyResource, accept: string): Promise<Buffer> => {
    const headers = { authorization: 'Bearer admin', accept };
    const { body } = await request(`${api.server}${listPath(resource, undefined)}`, { dispatcher, headers });
    return Buffer.from(await body.arrayBuffer());
  };
  const isSame = async (t: Test, resource: AnyResource, fewest = 0): Promise<void> => {
    const protobuf = await answerOf(resource, 'application/vnd.kubernetes.protobuf');
    t.ok(isProtobuf(protobuf), `${resource.id} is answered in protobuf`);
    const objects = [...new ListReader(resource, new Set(), new Map()).read(readProtobufPage(protobuf))];
    const page = readPage(await answerOf(resource, 'application/json'));
    const expected = [...new ListReader(resource, new Set(), new Map()).read(page ?? {})];
    t.ok(expected.length >= fewest, `there are ${fewest} of ${resource.id}`);
    t.same(objects.map(textOf), expected.map(textOf), resource.id);
  };
  for (const { title, build } of Object.values(kinds)) {
    await t.test(`a check sees the same objects in protobuf and in JSON: ${title}`, async t => {
      const { gitVersion: version } = await api.admin('GET', '/version');
      const cluster = new ClusterBuilder({ version, now: Date.now() });
      build(cluster);
      await api.store(cluster.objects());
      for (const resource of resources) await isSame(t, resource);
    });
  }
  await t.test(`a check sees the same random objects of every kind in protobuf and in JSON (seed ${seed})`, async t => {
    const next = random(seed);
    const objects = resources.flatMap(resource =>
      Array.from({ length: 20 }, (_, i) => randomObject(resource, `${resource.plural}-${i}`, next)),
    );
    await api.store(objects);
    for (const resource of resources) await isSame(t, resource, 20);
  });
}

if (missing) needs(t, missing);
else await suite();
