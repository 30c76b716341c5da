import t from 'tap';
import { budget, node, pod, rehearse, terms, volume, zone } from './objects.ts';

const lose = (objects: readonly object[], ...nodes: string[]) => rehearse(objects, { action: 'loss', nodes });
const two = [node('a1'), node('b1')];
const unreachable = { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' };
const staticPod = (component: string, on: string, command: string[] = []) =>
  pod(`${component}-${on}`, on, {
    owner: 'Node',
    container: { name: component, command: [component, ...command] },
    metadata: { namespace: 'kube-system', annotations: { 'kubernetes.io/config.mirror': '1' } },
  });

t.test('a budget does not hold, and the toleration decides how long the outage lasts', async t => {
  const textOf = (options: object, ...more: object[]) =>
    lose([...two, pod('cart-1', 'a1', options), budget('cart', { minAvailable: 1 }), ...more], 'a1').findings[0]?.text;
  t.match(textOf({}), 'about 6 minutes');
  t.match(textOf({ tolerations: [{ ...unreachable, tolerationSeconds: 30 }] }), 'about 2 minutes');
  t.match(textOf({ tolerations: [unreachable] }), 'tolerates an unreachable Node for ever');
  const { objects, volumes } = volume('data', { csi: { driver: 'disk' } });
  t.match(textOf({ volumes }, ...objects), 'about 12 minutes');
  t.equal(lose([...two, pod('cart-1', 'a1'), pod('cart-2', 'b1')], 'a1').verdict, 'pass');
});

t.test('a volume of the lost zone never returns, also with an autoscaler', async t => {
  const matchExpressions = [{ key: zone, operator: 'In', values: ['a'] }];
  const { objects, volumes } = volume('data', {
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
  });
  const cluster = [...two, node('a2'), ...objects, pod('db-1', 'a1', { volumes }), pod('karpenter-1', 'b1')];
  const big = pod('cart-1', 'a2', { cpu: '2' });
  t.same(lose([...cluster, big], 'a1', 'a2').messages, ['cart interrupted', 'db down']);
  t.same(lose([...cluster, big], 'a1').messages, ['db interrupted']);
});

t.test('the old Pod stays Terminating, and keeps its replacement out of the zone', async t => {
  const apart = { affinity: { podAntiAffinity: terms('cart', zone) } };
  const cluster = [...two, node('a2'), pod('cart-1', 'a1', apart), pod('cart-2', 'b1', apart)];
  t.same(lose(cluster, 'a1').messages, ['cart staysShort']);
  t.equal(rehearse(cluster).verdict, 'pass');
});

t.test('nothing is evicted if most Nodes of a zone are down', async t => {
  const nodes = ['a1', 'a2', 'a3', 'a4', 'b1'].map(name => node(name));
  t.match(lose([...nodes, pod('cart-1', 'a1')], 'a1', 'a2', 'a3').harm, 'evicts nothing');
  t.equal(lose([...nodes, pod('cart-1', 'a1')], 'a1', 'a2', 'a3', 'a4').harm, '');
});

t.test('the quorum of etcd', async t => {
  const names = ['a1', 'a2', 'b1'];
  const nodes = names.map(name => node(name));
  const members = names.flatMap(name => [staticPod('etcd', name), staticPod('kube-apiserver', name)]);
  t.equal(lose([...nodes, ...members], 'a1').verdict, 'pass');
  t.match(lose([...nodes, ...members], 'a1', 'a2').harm, '1 of 3 members left, 2 needed');
  t.match(lose([node('a1'), node('a2'), node('b1', { ready: 'Unknown' }), ...members], 'a1').harm, 'quorum');
  const withoutPods = names.map(name => staticPod('kube-apiserver', name, ['--etcd-servers=https://localhost:2379']));
  t.match(lose([...nodes, ...withoutPods], 'a1', 'a2').harm, 'quorum');
  t.match(lose(nodes, 'a1').notes, [/whether the control plane survives/]);
});
