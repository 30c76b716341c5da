import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { stringify } from 'yaml';
import { ConfigMap, Job, Node, Pod } from '../../../src/resources/index.ts';
import type { AnyResource } from '../../../src/resources/resource.ts';
import { journalMarks, journalName, listFile } from '../../../src/sources/recording/script-recording-format.ts';
import { openSnapshot } from '../../../src/sources/recording/snapshot.ts';
import { directory, type Files } from './trees.ts';

/** `name` is `shop/web`. An object with a higher version was written that many seconds later. */
function object(kind: string, name: string, version: number, labels: object = {}) {
  const [shortName, namespace] = name.split('/').toReversed();
  const creationTimestamp = new Date(Date.parse('2026-01-01T00:00:00Z') + version * 1000).toISOString();
  const metadata = { name: shortName, namespace, labels, uid: name, resourceVersion: `${version}`, creationTimestamp };
  return { apiVersion: kind === 'Job' ? 'batch/v1' : 'v1', kind, metadata, spec: {}, status: {} };
}
const pod = (name: string, version: number, labels?: object) => object('Pod', name, version, labels);
const map = (name: string, version = 1) => object('ConfigMap', name, version);
const listOf = (items: readonly object[]) => ({
  apiVersion: 'v1',
  items,
  kind: 'List',
  metadata: { resourceVersion: '' },
});
const json = (...items: object[]): string => JSON.stringify(listOf(items));
const yaml = (...items: object[]): string => stringify(listOf(items), { indentSeq: false });

const services = json(object('Service', 'default/kubernetes', 1), object('Service', 'kube-system/kube-dns', 1));
const days = 300_000;
const roots = [map('shop/root', 5), map('kube-system/root', 5)];
const dns = pod('kube-system/dns', 2);
const mondayPods = [dns, pod('shop/web', 10), pod('shop/gone', 11)];
const fridayPods = [dns, pod('shop/web', days)];

/** The names of the objects that count, and `gap` if the list is not complete. */
async function seen(t: Test, files: Files, resource: AnyResource): Promise<string> {
  const source = await openSnapshot({ path: directory(t, files) });
  const { objects, gap } = await source.collect(resource, { keeps: new Set() });
  return [...objects.map(({ metadata }) => metadata.name).toSorted(), ...(gap ? ['gap'] : [])].join(' ');
}

t.test('an object that the newer list lacks does not exist, whatever the files are called', async t => {
  const cases: Record<string, Files> = {
    folders: { 'a/pods.json': json(...fridayPods), 'z/pods.json': json(...mondayPods) },
    formats: { 'pods.json': json(...mondayPods), 'pods.yaml': yaml(...fridayPods) },
    names: { 'all.json': json(...fridayPods), 'pods (1).json': json(...mondayPods) },
    'one file': { 'pods.yaml': yaml(...fridayPods) + yaml(...mondayPods) },
    'a single object': { 'pods.json': json(...fridayPods), 'gone.yaml': stringify(pod('shop/gone', 11)) },
    'an older list of one namespace': { 'pods.json': json(...fridayPods), 'shop.json': json(...mondayPods.slice(1)) },
    'seconds later': { 'pods.json': json(...mondayPods), 'shop.json': json(pod('shop/web', 12)) },
    'replaced by another': { 'b.json': json(dns, pod('shop/gone', 11)), 'a.json': json(dns, pod('shop/web', 12)) },
  };
  for (const [name, files] of Object.entries(cases)) t.equal(await seen(t, files, Pod), 'dns web', name);
});

t.test('the other lists of an earlier recording do not count either', async t => {
  const [monday, friday, maps] = [json(...mondayPods), json(...fridayPods), json(...roots, map('shop/gone'))];
  for (const files of [
    { 'monday/pods.json': monday, 'monday/cm.json': maps, 'friday/pods.json': friday },
    { 'pods-monday.json': monday, 'cm-monday.json': maps, 'pods-friday.json': friday },
    { 'pods.json': monday, 'cm.json': maps, 'later/pods.json': friday },
    { 'pods.json': monday, 'cm.json': maps, 'pods-new.json': friday },
    { 'old.json': json(...mondayPods, map('shop/gone')), 'new.json': friday },
  ])
    t.equal(await seen(t, files, ConfigMap), 'gap', Object.keys(files).join());
  const both = { 'a/pods.json': monday, 'a/cm.json': maps, 'b/pods.json': friday, 'b/cm.json': json(...roots) };
  t.equal(await seen(t, both, ConfigMap), 'root root', 'the Pods show which folder is newer');
  t.match(
    (await openSnapshot({ path: directory(t, both) })).notes[1],
    /files are newer: a\/cm\.json and a\/pods\.json/,
  );
  t.equal(
    await seen(t, { 'pods-old.json': monday, 'cm.json': json(...roots), 'pods.json': friday }, ConfigMap),
    'root root',
  );
});

t.test('lists that differ and do not show which is the latest are refused with their files', async t => {
  const job = (name: string) => object('Job', name, 1);
  const running = (phase: string) => ({ ...dns, status: { phase } });
  const web = { app: 'web' };
  const cases: Record<string, readonly [string, string]> = {
    'deleted or created': [json(...roots), yaml(...roots, map('shop/gone'))],
    'one namespace': [json(...roots, map('shop/gone')), json(map('shop/root', 5))],
    'a namespace is gone': [json(map('shop/a')), json(map('old/gone'))],
    'a newer list with a label filter': [json(pod('shop/a', 1, web), pod('shop/b', 1)), json(pod('shop/a', days, web))],
    'an empty list': [json(), json(job('shop/gone'))],
    'a namespace without objects': [json(job('shop/a'), job('old/gone')), json(job('shop/a'))],
    'the same version': [json(running('Running')), json(running('Failed'))],
    'a Node': [json(object('Node', 'a', 1)), json(object('Node', 'a', 1), object('Node', 'b', 2))],
  };
  for (const [name, [first, second]] of Object.entries(cases)) {
    const files = { 'a/jobs.json': first, 'a/s.json': services, 'b/jobs.json': second, 'b/s.json': services };
    const message = /a\/jobs\.json and b\/jobs\.json are from different times or filters/;
    await t.rejects(openSnapshot({ path: directory(t, files) }), { code: 'ERR_SNAPSHOT', message }, name);
  }
});

t.test('lists of different namespaces, equal lists and Events do not contradict each other', async t => {
  const jobs = json(object('Job', 'shop/a', 1));
  t.equal(await seen(t, { 's.json': services, 'shop-jobs.json': jobs, 'idle-jobs.json': json() }, Job), 'a');
  t.equal(await seen(t, { 'shop/jobs.json': jobs, 'default/jobs.json': json() }, Job), 'a gap');
  t.equal(await seen(t, { 'pods.json': json(...fridayPods), 'pods.yaml': yaml(...fridayPods) }, Pod), 'dns web');
  const events = (...names: string[]): string => json(...names.map(name => object('Event', name, 1)), dns);
  t.equal(await seen(t, { 'a.json': events('kube-system/a'), 'b.json': events('kube-system/b') }, Pod), 'dns gap');
});

t.test('manifests beside recorded lists are skipped and named', async t => {
  const metadata = { name: 'gone', namespace: 'shop', creationTimestamp: null };
  const manifest = { apiVersion: 'v1', kind: 'ConfigMap', metadata, status: { replicas: 0, loadBalancer: {} } };
  const manifests = {
    'git/map.yaml': stringify(manifest),
    'git/list.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [manifest] }),
    'git/stack.yaml': 'Resources: !Ref unknown\n',
    'chart/templates/map.yaml': 'kind: ConfigMap\n{{- with .Values.a }}\ndata: a\nb: c\n{{- end }}\n',
  };
  t.equal(await seen(t, { ...manifests, 'cm.json': json(...roots) }, ConfigMap), 'root root');
  const withoutList = { ...manifests, 's.json': services };
  t.equal(await seen(t, withoutList, ConfigMap), 'gap');
  t.match(
    (await openSnapshot({ path: directory(t, withoutList) })).notes[1],
    /Manifests .* git\/list\.json and git\/map\.yaml/,
  );
});

t.test('a YAML List that is cut off at any byte is refused as truncated, unless all its items are there', async t => {
  const text = yaml({ ...dns, note: 'a: "b"\nc', other: 'x: y' });
  const afterKind = text.indexOf('kind: List') + 'kind: List'.length;
  const path = directory(t, Object.fromEntries(Array.from(text, (_, end) => [`${end}.yaml`, text.slice(0, end)])));
  for (let end = 'apiVersion:'.length; end < afterKind; end++)
    await t.rejects(openSnapshot({ path: join(path, `${end}.yaml`) }), { message: /truncated: the YAML is cut off/ });
  await t.resolves(openSnapshot({ path: join(path, `${afterKind}.yaml`) }));
});

t.test('a YAML List that begins with its kind is a gap if its last item is unfinished', async t => {
  const text = stringify({ kind: 'List', apiVersion: 'v1', items: fridayPods }, { indentSeq: false });
  t.equal(await seen(t, { 'pods.yaml': text }, Pod), 'dns web');
  for (const cut of [text.slice(0, text.lastIndexOf('  status')), text.trimEnd()])
    t.equal(await seen(t, { 'pods.yaml': cut }, Pod), 'dns web gap');
});

t.test('an unreadable file that a program collected is a gap of its list only', async t => {
  const twice = 'apiVersion: v1\nkind: PodList\nitems:\n- { a: 1, a: 2 }\n';
  const nodes = json(object('Node', 'a', 1));
  for (const name of ['resources/ns/shop/core_v1_pods.json', 'k8s-pods-20260101-120000.yaml']) {
    t.equal(await seen(t, { [name]: twice, 'nodes.json': nodes }, Node), 'a', name);
    t.equal(await seen(t, { [name]: twice, 'nodes.json': nodes }, Pod), 'gap', name);
  }
  const node = (name: string): string => `image/cluster-scoped-resources/core/nodes/${name}.yaml`;
  const gathered = { 'image/version': '', [node('a')]: stringify(object('Node', 'a', 1)) };
  t.equal(await seen(t, gathered, Node), 'a');
  for (const text of [twice, '']) t.equal(await seen(t, { ...gathered, [node('b')]: text }, Node), 'a gap');

  const path = directory(t, { 'cluster-resources/nodes.json': nodes, 'cluster-resources/pods/logs/a/b/c.log': '' });
  for (const name of ['pods/shop.json', 'pods/logs/a/b/d.log'])
    symlinkSync('nowhere', join(path, 'cluster-resources', name));
  t.match((await openSnapshot({ path })).notes.at(-1), /Unreadable .* cluster-resources\/pods\/shop\.json/);
});

t.test('a list of the recording script that was lost or cut off is a gap', async t => {
  const journal = `${journalMarks.first}\n0\t${listFile(Pod)}\n${journalMarks.last}2026-02-01T12:00:00Z\n`;
  const pods = json(...fridayPods);
  t.equal(await seen(t, { [journalName]: journal, [listFile(Pod)]: pods }, Pod), 'dns web');
  for (const files of [{}, { [listFile(Pod)]: '' }, { [listFile(Pod)]: pods.slice(0, 99) }])
    t.equal(await seen(t, { [journalName]: journal, ...files }, Pod), 'gap');
});

t.test('two runs of must-gather in one folder are refused', async t => {
  const files = ['monday', 'friday'].flatMap(day => [
    [`${day}/image/version`, ''],
    [`${day}/image/cluster-scoped-resources/core/nodes/${day}.yaml`, stringify(object('Node', day, 1))],
  ]);
  await t.rejects(openSnapshot({ path: directory(t, Object.fromEntries(files)) }), {
    message: /more than one must-gather, in friday\/ and monday\//,
  });
});

t.test('a list of manifests does not show what exists, whatever its kind is', async t => {
  const items = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'planned', namespace: 'shop' } }];
  for (const manifests of [stringify({ apiVersion: 'v1', kind: 'ConfigMapList', items }), yaml(...items)]) {
    t.equal(await seen(t, { 'services.json': services, 'git/all.yaml': manifests }, ConfigMap), 'gap');
    t.equal(await seen(t, { 'cm.json': json(...roots), 'git/all.yaml': manifests }, ConfigMap), 'root root');
  }
});

t.test('an empty List whose path names a namespace says nothing about other namespaces', async t => {
  const pods = json(...fridayPods, pod('batch/worker', 3), pod('jobs/worker', 3));
  for (const file of ['jobs-shop.json', 'kube-system_jobs.json', 'shop/jobs.json'])
    t.equal(await seen(t, { 'services.json': services, 'pods.json': pods, [file]: json() }, Job), 'gap', file);
  for (const file of ['jobs.json', 'jobs.batch.json'])
    t.equal(await seen(t, { 'services.json': services, 'pods.json': pods, [file]: json() }, Job), '', file);
  const ofClusterShop = { 'shop-services.json': services, 'shop-pods.json': pods, 'shop-jobs.json': json() };
  t.equal(await seen(t, ofClusterShop, Job), '', 'the cluster has the name of a namespace');
  const jobs = json(object('Job', 'shop/gone', 1), object('Job', 'default/backup', 1));
  await t.rejects(seen(t, { 'jobs.json': jobs, 'jobs-shop.json': json() }, Job), /Job shop\/gone is only in jobs.json/);
});
