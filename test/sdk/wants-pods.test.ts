import t from 'tap';
import type { PodController } from '../../src/sdk/pods.ts';
import { wantsPods } from '../../src/sdk/workloads.ts';

const wants = (kind: string, spec: object, status: object = {}): boolean =>
  wantsPods({ kind, metadata: { name: 'cart', generation: 2 }, spec, status } as PodController);

t.test('replicas default to 1, and 0 replicas need no Pods', async t => {
  for (const kind of ['Deployment', 'StatefulSet', 'ReplicaSet']) {
    t.ok(wants(kind, {}), kind);
    t.ok(wants(kind, { replicas: 3 }), kind);
    t.notOk(wants(kind, { replicas: 0 }), kind);
  }
});

t.test('a DaemonSet needs no Pods if its controller has found no eligible Node', async t => {
  t.notOk(wants('DaemonSet', {}, { desiredNumberScheduled: 0, observedGeneration: 2 }));
  t.ok(wants('DaemonSet', {}, { desiredNumberScheduled: 0, observedGeneration: 1 }));
  t.ok(wants('DaemonSet', {}, { desiredNumberScheduled: 0 }));
  t.ok(wants('DaemonSet', {}, { desiredNumberScheduled: 3, observedGeneration: 2 }));
  t.ok(wants('DaemonSet', {}));
});

t.test('a finished or suspended Job needs no Pods', async t => {
  t.ok(wants('Job', {}));
  t.ok(wants('Job', { suspend: false }, { conditions: [{ type: 'Complete', status: 'False' }] }));
  for (const type of ['Complete', 'Failed'])
    t.notOk(wants('Job', {}, { conditions: [{ type, status: 'True' }] }), type);
  t.notOk(wants('Job', { suspend: true }));
});

t.test('a CronJob needs Pods unless it is suspended', async t => {
  t.ok(wants('CronJob', {}));
  t.notOk(wants('CronJob', { suspend: true }));
});
