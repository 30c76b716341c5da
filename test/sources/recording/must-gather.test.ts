import t from 'tap';
import { PodLog } from '../../../src/documents/pod-log.ts';
import type { Source } from '../../../src/evidence/source.ts';
import { Node } from '../../../src/resources/node.ts';
import { Pod } from '../../../src/resources/pod.ts';
import type { AnyResource } from '../../../src/resources/resource.ts';
import { Deployment } from '../../../src/resources/workloads.ts';
import { openSnapshot } from '../../../src/sources/recording/snapshot.ts';
import { directory, forms } from './trees.ts';

const pods = (namespace: string, ...names: string[]): string =>
  [
    '---',
    'apiVersion: v1',
    names.length > 0 ? 'items:' : 'items: []',
    ...names.map(name => `- metadata: { name: ${name}, namespace: ${namespace} }\n  spec: {}`),
    'kind: PodList',
    '',
  ].join('\n');
const object = (kind: string, name: string): string =>
  `---\napiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\nspec: {}\n`;

const files = {
  version: 'openshift/must-gather\n4.16.0\n',
  'cluster-scoped-resources/core/nodes/n1.yaml': object('Node', 'n1'),
  'cluster-scoped-resources/core/nodes/n2.yaml': object('Node', 'n2'),
  'namespaces/shop/core/pods.yaml': pods('shop', 'a'),
  'namespaces/default/core/pods.yaml': pods('default'),
  'namespaces/shop/pods/a/web/web/logs/current.log': '2026-02-01T11:59:00.000000001Z now\n',
  'namespaces/shop/pods/a/web/web/logs/previous.log': '2026-02-01T11:58:00.000000001Z before\n',
};

const collect = async (source: Source, resource: AnyResource) => {
  const { objects, gap, seen } = await source.collect(resource, { keeps: new Set() });
  return { names: objects.map(({ metadata }) => metadata.name), gap, seen: seen && [...seen].toSorted() };
};

for (const [form, make] of Object.entries(forms))
  t.test(`must-gather as ${form}: all Nodes and the Pods of some namespaces are read`, async t => {
    const below = Object.entries(files).map(([name, text]) => [`must-gather.local.1/quay-io/${name}`, text]);
    const path = make(t, Object.fromEntries(below));
    const source = await openSnapshot({ path });
    t.equal(source.target, `must-gather ${path}`);
    t.match(source.notes[1], /^Gathered in default and shop; other namespaces were not recorded\.$/);
    const nodes = await collect(source, Node);
    t.same([nodes.names.toSorted(), nodes.gap], [['n1', 'n2'], undefined]);
    const found = await collect(source, Pod);
    t.same([found.names, found.seen], [['a'], ['default', 'shop']]);
    t.match(found.gap, { reason: 'not-recorded', detail: 'pods were recorded for default, shop only' });
    t.match((await collect(source, Deployment)).gap, { reason: 'not-recorded' });
    for (const previous of [false, true]) {
      const key = { namespace: 'shop', pod: 'a', container: 'web', ...(previous && { previous }) };
      t.match(await source.read({ document: PodLog, key }), { answer: { text: previous ? /before/ : /now/ } });
    }
  });

t.test('lists are complete if every Namespace has its folder', async t => {
  const names = ['default', 'kube-node-lease', 'kube-public', 'kube-system', 'shop'];
  const of = (namespaces: readonly string[]): Record<string, string> => ({
    ...files,
    ...Object.fromEntries(
      namespaces.flatMap(name => [
        [`cluster-scoped-resources/core/namespaces/${name}.yaml`, object('Namespace', name)],
        [`namespaces/${name}/core/pods.yaml`, pods(name, 'a')],
      ]),
    ),
  });
  const gapIn = async (tree: Record<string, string>) =>
    (await collect(await openSnapshot({ path: directory(t, tree) }), Pod)).gap;
  t.equal(await gapIn(of(names)), undefined);
  t.match(await gapIn(of(['default', 'shop'])), { reason: 'not-recorded' }, '`oc` was called for two namespaces');
  const { 'namespaces/kube-public/core/pods.yaml': _, ...fewer } = of(names);
  t.match(await gapIn(fewer), { reason: 'not-recorded' });
});

t.test('Nodes of `oc adm inspect` are incomplete, because it can be called for one Node', async t => {
  const { version: _, ...inspected } = files;
  const path = directory(t, inspected);
  const source = await openSnapshot({ path });
  t.equal(source.target, `oc adm inspect ${path}`);
  const { names, gap } = await collect(source, Node);
  t.same(names, ['n1', 'n2']);
  t.match(gap, { reason: 'not-recorded' });
});
