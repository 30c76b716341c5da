import t from 'tap';
import { Table } from '../../src/evidence/table.ts';
import { Namespace } from '../../src/resources/namespace.ts';
import { Node } from '../../src/resources/node.ts';
import type { AnyResource } from '../../src/resources/resource.ts';
import { type Expectations, unmet } from '../../src/runner/expectations.ts';
import { collectFixture } from '../../src/sources/fixture.ts';
import type { RawObject } from '../../src/sources/raw-object.ts';

const object = (kind: string, name: string, uid?: string): RawObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, ...(uid !== undefined && { uid }) } as object,
  spec: {},
});
const cluster = [
  object('Namespace', 'kube-system', 'u-1'),
  object('Namespace', 'shop', 'u-2'),
  object('Node', 'a'),
  object('Node', 'b'),
];
const table = (resource: AnyResource, objects: readonly RawObject[], isSeen: boolean): Table =>
  new Table({
    ...collectFixture(objects, resource, new Set()),
    ...(!isSeen && {
      gap: { of: resource.id, reason: 'forbidden' as const, detail: `listing ${resource.plural}: refused` },
    }),
  });
const told = (expect: Expectations, objects = cluster, isSeen = true): ReturnType<typeof unmet> =>
  unmet(expect, { nodes: table(Node, objects, isSeen), namespaces: table(Namespace, objects, isSeen) });

t.test('met expectations are not mentioned, and there are none by default', async t => {
  const none = { broken: [], unknown: [] };
  t.same(told({ uid: 'u-1', nodes: 2, namespaces: ['shop', 'kube-system'] }), none);
  t.same(told({}, []), none);
  t.same(told({ namespaces: [] }, []), none);
});

t.test('an unmet expectation is reported with the value that was found', async t => {
  t.same(told({ uid: 'u-9', nodes: 3, namespaces: ['shop', 'pay'] }), {
    broken: [
      'kube-system must have the uid u-9, but it has u-1',
      'Namespace pay must exist, but there is no such Namespace',
      'there must be at least 3 Nodes, found 2',
    ],
    unknown: [],
  });
  t.same(told({ uid: 'u-1', nodes: 1 }, []).broken, [
    'kube-system must have the uid u-1, but there is no such Namespace',
    'there must be at least 1 Node, found 0',
  ]);
  t.same(told({ uid: 'u-2' }).broken.length, 1, 'the uid of another Namespace is not it');
});

t.test('an expectation that cannot be verified is neither met nor unmet', async t => {
  const { broken, unknown } = told({ uid: 'u-1', nodes: 3, namespaces: ['shop'] }, [], false);
  t.same(broken, []);
  t.same(unknown, [
    'kube-system must have the uid u-1, but this could not be verified: listing namespaces: refused',
    'Namespace shop must exist, but this could not be verified: listing namespaces: refused',
    'there must be at least 3 Nodes, found 0: listing nodes: refused',
  ]);
  t.match(told({ uid: 'u-1' }, [object('Namespace', 'kube-system')]), { broken: [], unknown: [/has no uid/] });
});

t.test('objects that were read in spite of a gap count', async t => {
  t.same(told({ uid: 'u-1', nodes: 2, namespaces: ['shop'] }, cluster, false), { broken: [], unknown: [] });
  t.equal(told({ uid: 'u-9' }, cluster, false).broken.length, 1, 'a wrong uid is wrong, whatever else is there');
});
