import t from 'tap';
import type { Made } from '../../benchmark/cluster/objects.ts';
import { recordedCluster } from '../../benchmark/recorded-cluster.ts';
import { RecordedList, startOf } from '../../benchmark/recorded-list.ts';
import { toRecordedJson } from '../../src/decoding/hidden-values.ts';
import { ListReader } from '../../src/decoding/list-reader.ts';
import { isProtobuf, readProtobufPage } from '../../src/decoding/protobuf-page.ts';
import { messageOf } from '../../src/decoding/protobuf-schema.ts';
import { readPage } from '../../src/decoding/read-page.ts';
import * as exported from '../../src/resources/index.ts';
import { isResource } from '../../src/resources/resource.ts';

const made = (name: string): Made => ({ metadata: { name, uid: name }, text: 'ä€😀' });

/** All pages of a list, as a client reads them. */
function pages(list: RecordedList, limit: number): { readonly items: readonly Made[]; readonly metadata: any }[] {
  const all = [];
  for (let from: number | undefined = 0; from !== undefined; ) {
    const page = JSON.parse(Buffer.concat(list.page(from, limit).parts).toString());
    all.push(page);
    const token: string | undefined = page.metadata.continue;
    from = token === undefined ? undefined : startOf(token);
  }
  return all;
}

const list = new RecordedList('Pod', 'v1');
list.add(['c', 'a', 'b'].map(made));
list.add(['e', 'd'].map(made));

for (const [limit, sizes] of [
  [0, [5]],
  [1, [1, 1, 1, 1, 1]],
  [2, [2, 2, 1]],
  [5, [5]],
  [500, [5]],
] as const)
  t.test(`pages of ${limit} contain every object once, in order`, async t => {
    const read = pages(list, limit);
    t.same(
      read.map(({ items }) => items.length),
      sizes,
    );
    t.same(
      read.flatMap(({ items }) => items),
      ['a', 'b', 'c', 'd', 'e'].map(made),
    );
    t.equal(new Set(read.map(({ metadata }) => metadata.resourceVersion)).size, 1, 'of one moment');
    t.equal(read.at(-1)?.metadata.remainingItemCount, undefined);
  });

t.test('a list that outgrows its buffer stays complete', async t => {
  const large = new RecordedList('Pod', 'v1');
  for (let i = 0; i < 200; i++) large.add([{ ...made(String(i)), text: 'x'.repeat(1000) }]);
  t.equal(pages(large, 7).flatMap(({ items }) => items).length, 200);
});

t.test('an empty list is one empty page', async t => {
  t.match(pages(new RecordedList('Pod', 'v1'), 500), [{ kind: 'PodList', apiVersion: 'v1', items: [], metadata: {} }]);
});

t.test('a foreign continue token is refused', async t => {
  for (const token of ['', 'abc', Buffer.from('{}').toString('base64url'), Buffer.from('null').toString('base64url')])
    t.equal(startOf(token), undefined, token);
});

t.test('a list has the same objects in protobuf and in JSON', async t => {
  const resources = Object.values<unknown>(exported).filter(isResource);
  for (const [path, list] of recordedCluster(300)) {
    const resource = resources.find(({ id }) => id === `${list.apiVersion}/${list.kind}`);
    if (!resource || messageOf(resource) === undefined) continue;
    const [protobuf, json] = [true, false].map(asProtobuf => {
      const answer = Buffer.concat(list.page(0, 0, { asProtobuf }).parts);
      t.equal(isProtobuf(answer), asProtobuf, path);
      const page = asProtobuf ? readProtobufPage(answer) : readPage(answer);
      return [...new ListReader(resource, new Set(), undefined).read(page ?? {})].map(object =>
        JSON.parse(toRecordedJson(object, new Set())),
      );
    });
    t.same(protobuf, json, path);
  }
});
