import t from 'tap';
import type { Pod } from '../../src/resources/pod.ts';
import { componentOf } from '../../src/sdk/control-plane.ts';

const pod = (metadata: Partial<Pod['metadata']>): Pod => ({
  kind: 'Pod',
  apiVersion: 'v1',
  metadata: { name: 'x', namespace: 'kube-system', annotations: { 'kubernetes.io/config.mirror': 'a1' }, ...metadata },
});

t.test('the component of a static Pod is recognized', async t => {
  t.equal(componentOf(pod({ labels: { component: 'etcd' } })), 'etcd');
  t.equal(componentOf(pod({ name: 'kube-scheduler-cp-1' })), 'kube-scheduler', 'by its name alone');
  t.equal(componentOf(pod({ name: 'kube-scheduler' })), undefined, 'the name of a mirror Pod ends in that of its Node');
  t.equal(componentOf(pod({ name: 'etcdctl-cp-1' })), undefined);
  t.equal(componentOf(pod({ name: 'etcd-cp-1', namespace: 'shop' })), undefined);
  const etcd = { ...pod({ name: 'member-1', namespace: 'openshift-etcd' }), spec: { containers: [{ name: 'etcd' }] } };
  t.equal(componentOf(etcd), 'etcd', 'by its container, in another namespace');
  t.equal(componentOf(pod({ labels: { component: 'etcd' }, annotations: {} })), undefined, 'no static Pod');
  t.equal(
    componentOf(pod({ annotations: { 'kubernetes.io/config.mirror': '' }, name: 'etcd-a' })),
    'etcd',
    'any value',
  );
});
