import t from 'tap';
import type { Node } from '../../src/resources/node.ts';
import { isVirtualNode } from '../../src/sdk/nodes.ts';

const node = (labels: object, taints?: readonly object[]) =>
  ({ metadata: { name: 'a', labels }, spec: { taints } }) as Node;

t.test('virtual Nodes have a label or a taint of their service', async t => {
  t.ok(isVirtualNode(node({ type: 'virtual-kubelet' })));
  t.ok(isVirtualNode(node({ 'eks.amazonaws.com/compute-type': 'fargate' })));
  t.ok(isVirtualNode(node({}, [{ key: 'virtual-kubelet.io/provider', value: 'azure', effect: 'NoSchedule' }])));
});

t.test('other Nodes are not virtual', async t => {
  t.notOk(
    isVirtualNode(node({ 'eks.amazonaws.com/compute-type': 'auto' }, [{ key: 'dedicated', effect: 'NoSchedule' }])),
  );
  t.notOk(isVirtualNode({ metadata: { name: 'a' } } as Node));
});
