import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import { earlier } from '../../../src/documents/earlier.ts';
import { PodLog } from '../../../src/documents/pod-log.ts';
import { DocumentTable, documentGap } from '../../../src/evidence/document-table.ts';
import { Table } from '../../../src/evidence/table.ts';
import { ConfigMap } from '../../../src/resources/config-map.ts';
import { Lease } from '../../../src/resources/lease.ts';
import { Node } from '../../../src/resources/node.ts';
import { Pod } from '../../../src/resources/pod.ts';
import { Service } from '../../../src/resources/service.ts';
import { readTar, writeTar } from '../../../src/sources/archive/tar.ts';
import { collectFixture, fixtureNow } from '../../../src/sources/fixture.ts';
import type { RawObject } from '../../../src/sources/raw-object.ts';
import { openKubefaultRecording } from '../../../src/sources/recording/kubefault-recording-reader.ts';
import {
  type EvidenceToRecord,
  writeKubefaultRecording,
} from '../../../src/sources/recording/kubefault-recording-writer.ts';
import { openSnapshot } from '../../../src/sources/recording/snapshot.ts';
import { withHistory } from '../../../src/sources/recording/with-history.ts';
import { directory, forms } from './trees.ts';

const now = Date.parse(fixtureNow);
const none: ReadonlySet<string> = new Set();
const pod = (name: string, namespace = 'shop'): RawObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace },
  spec: { containers: [{ name: 'c', env: [{ name: 'A', value: 'hunter2' }] }] },
});
const lease = (transitions: number): RawObject => ({
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  metadata: { name: 'kube-scheduler', namespace: 'kube-system' },
  spec: { leaseTransitions: transitions },
});
const table = (objects: readonly RawObject[], resource: Parameters<typeof collectFixture>[1], more: object = {}) =>
  new Table({ ...collectFixture(objects, resource, none), ...more });
const key = { namespace: 'shop', pod: 'a', container: 'c' };

let count = 0;

async function record(t: Test, more: Partial<EvidenceToRecord> = {}): Promise<string> {
  const path = join(t.testdirName, `${++count}.tar.gz`);
  if (!existsSync(t.testdirName)) t.testdir({});
  await writeKubefaultRecording(path, {
    version: '0.1.0',
    target: 'context lab (https://127.0.0.1:6443, v1.34.3)',
    cluster: 'lab',
    allowed: ['api', 'logs'],
    tables: [],
    documents: [],
    keeps: none,
    ...more,
  });
  return path;
}
const collect = async (path: string, resource: Parameters<typeof collectFixture>[1]) => {
  const { objects, gap, seen, at } = await (await openKubefaultRecording(path)).collect(resource, { keeps: none });
  return { names: objects.map(({ metadata }) => metadata.name), gap, seen: [...(seen ?? [])], at };
};

t.test('lists are read with their objects, gaps, namespaces and times', async t => {
  const gap = { of: 'v1/Service', reason: 'forbidden', detail: 'listing services: refused (403)' } as const;
  const path = await record(t, {
    tables: [
      table([pod('a'), pod('b', 'other')], Pod),
      table([], Node),
      table([], Service, { gap, seen: new Set(['shop']), at: { from: Number.NEGATIVE_INFINITY, to: now } }),
    ],
  });
  t.equal(statSync(path).mode & 0o777, 0o600, 'for its owner only');
  t.match(await collect(path, Pod), { names: ['b', 'a'], gap: undefined, at: { from: now, to: now } });
  t.match(await collect(path, Node), { names: [], gap: undefined });
  t.match(await collect(path, Service), { gap, seen: ['shop'], at: { from: Number.NEGATIVE_INFINITY, to: now } });
  t.match(await collect(path, ConfigMap), {
    names: [],
    gap: { reason: 'not-recorded', detail: /configmaps were not recorded/, remedy: /snapshot create/ },
  });
  const { target, cluster, allowed } = await openKubefaultRecording(path);
  t.same([target, cluster, allowed], ['context lab (https://127.0.0.1:6443, v1.34.3)', 'lab', ['api', 'logs']]);
});

t.test('parallel and later calls of collect all get their objects', async t => {
  const path = await record(t, { tables: [table([pod('a')], Pod), table([lease(1)], Lease)] });
  const archive = await openKubefaultRecording(path);
  const lists = await Promise.all([Pod, Lease, Pod].map(resource => archive.collect(resource, { keeps: none })));
  t.same(
    lists.map(({ objects }) => objects.length),
    [1, 1, 1],
  );
  t.equal((await archive.collect(Pod, { keeps: none })).objects.length, 1);
});

t.test('documents are read as answers and gaps, and other documents are not recorded', async t => {
  const documents = new DocumentTable();
  const at = { from: now, to: now + 1000 };
  documents.add({ document: PodLog, key }, { answer: { status: 200, text: 'line\n' }, at });
  const refused = { document: PodLog, key: { ...key, previous: true } };
  documents.add(refused, { gap: documentGap(refused, 'forbidden', 'refused (403)'), at });
  const archive = await openKubefaultRecording(await record(t, { documents: documents.all() }));
  t.same(await archive.read({ document: PodLog, key }), { answer: { status: 200, text: 'line\n' }, at });
  t.match(await archive.read(refused), { gap: { reason: 'forbidden', key: 'shop/a/c/previous' } });
  t.match(await archive.read({ document: PodLog, key: { ...key, pod: 'b' } }), { gap: { reason: 'not-recorded' } });
});

t.test('an earlier recording answers documents of the history with its time', async t => {
  const before = await openKubefaultRecording(await record(t, { tables: [table([lease(3)], Lease)] }));
  const live = await openKubefaultRecording(await record(t, { tables: [table([lease(9)], Lease)] }));
  const source = withHistory(live, before);
  const EarlierLease = earlier(Lease);
  const want = { document: EarlierLease, key: { namespace: 'kube-system', name: 'kube-scheduler' } };
  const answered = await source.read(want);
  t.match(answered.answer?.json, { object: { spec: { leaseTransitions: 3 } }, from: fixtureNow.replace('Z', '.000Z') });
  t.match((await source.read({ ...want, key: { ...want.key, name: 'other' } })).answer?.json, { object: undefined });
  t.match(await source.read({ document: earlier(Pod), key: { namespace: 'shop', name: 'a' } }), {
    gap: { reason: 'not-recorded' },
  });
  t.equal((await source.collect(Lease, { keeps: none })).objects.length, 1, 'lists come from the present cluster');

  const documents = new DocumentTable();
  documents.add(want, answered);
  const replayed = await openKubefaultRecording(await record(t, { documents: documents.all() }));
  const { answer, at } = await replayed.read(want);
  t.match(
    answer?.json,
    { object: { kind: 'Lease', spec: { leaseTransitions: 3 } } },
    'the recording includes the earlier object',
  );
  t.ok(at.from > at.to, 'the earlier object does not change the time of the evidence');
});

t.test('an incomplete or changed recording and a later format are refused with the reason', async t => {
  const path = await record(t, { tables: [table([pod('a'), pod('b')], Pod)] });
  type File = { readonly name: string; readonly content: Buffer };
  const files: File[] = [];
  await readTar(path, name => {
    const chunks: Buffer[] = [];
    return {
      write: chunk => void chunks.push(Buffer.from(chunk)),
      end: () => files.push({ name, content: Buffer.concat(chunks) }),
    };
  });
  const rewritten = async (change: (files: readonly File[]) => readonly File[]): Promise<string> => {
    const other = join(t.testdirName, `y${++count}.tar.gz`);
    await writeTar(
      other,
      (async function* () {
        yield* change(files);
      })(),
    );
    return other;
  };
  const edit = (name: RegExp, by: (text: string) => string) => (all: readonly File[]) =>
    all.map(file => (name.test(file.name) ? { ...file, content: Buffer.from(by(file.content.toString())) } : file));
  const refused: readonly (readonly [RegExp, (files: readonly File[]) => readonly File[]])[] = [
    [/no manifest\.json/, all => all.slice(0, -1)],
    [/not a kubefault recording/, all => all.slice(1)],
    [/00001\.jsonl is missing or was changed/, all => all.filter(({ name }) => !name.startsWith('objects/'))],
    [/was changed/, edit(/^objects/, text => text.replace('"name":"b"', '"name":"c"'))],
    [/was changed/, edit(/^objects/, text => text.split('\n').slice(1).join('\n'))],
    [
      /extra\.jsonl is not in the manifest/,
      all => [...all.slice(0, -1), { name: 'objects/extra.jsonl', content: Buffer.from('{}') }, ...all.slice(-1)],
    ],
    [
      /the format version is 2, written by kubefault 0\.1\.0/,
      edit(/^kubefault/, text => text.replace(/"formatVersion": 1/, '"formatVersion": 2')),
    ],
    [/manifest\.json is not valid JSON/, edit(/^manifest/, text => text.slice(0, -5))],
  ];
  t.ok(await openKubefaultRecording(await rewritten(all => all)), 'an unchanged copy opens');
  for (const [message, change] of refused)
    await t.rejects(openKubefaultRecording(await rewritten(change)), { code: 'ERR_SNAPSHOT', message });
  const cut = join(t.testdirName, 'z.tar.gz');
  writeFileSync(cut, gzipSync(gunzipSync(readFileSync(path)).subarray(0, 3 * 512)));
  await t.rejects(openKubefaultRecording(cut), { code: 'ERR_SNAPSHOT' });
});

t.test('an object of the wrong kind is a gap for the whole list', async t => {
  const { objects, at } = table([pod('a')], Pod);
  const path = await record(t, {
    tables: [new Table({ resource: { ...Pod, id: 'v1/Service' as never }, objects, at })],
  });
  t.match(await collect(path, Service), { gap: { reason: 'malformed', detail: /expected Service, found Pod/ } });
});

t.test('a missing folder is an error when a recording is written', async t => {
  await t.rejects(
    writeKubefaultRecording(join(t.testdir({}), 'no', 'x.tar.gz'), {
      version: '1',
      target: '',
      cluster: '',
      allowed: [],
      tables: [],
      documents: [],
      keeps: none,
    }),
    { code: 'ERR_RECORD', message: /no such file or directory/ },
  );
});

t.test('an unpacked recording and a repacked recording are read', async t => {
  const path = await record(t, { tables: [table([pod('a')], Pod)] });
  const files: Record<string, string> = {};
  await readTar(path, name => {
    const chunks: Buffer[] = [];
    return {
      write: chunk => void chunks.push(chunk),
      end: () => {
        files[name] = Buffer.concat(chunks).toString();
      },
    };
  });
  for (const top of ['', 'staging/'])
    for (const [form, make] of Object.entries(forms)) {
      const again = make(t, Object.fromEntries(Object.entries(files).map(([name, text]) => [`${top}${name}`, text])));
      const { objects, gap } = await (await openSnapshot({ path: again })).collect(Pod, { keeps: none });
      t.same([objects.map(({ metadata }) => metadata.name), gap], [['a'], undefined], `${form} ${top}`);
    }
  const damaged = { ...files, 'manifest.json': '{"files": []}' };
  await t.rejects(openSnapshot({ path: directory(t, damaged) }), { code: 'ERR_SNAPSHOT' });
});
