import t from 'tap';
import type { ReplicaSet } from '../../src/resources/workloads.ts';
import { newestReplicaSet } from '../../src/sdk/workloads.ts';

const set = (name: string, revision?: string): ReplicaSet => ({
  kind: 'ReplicaSet',
  apiVersion: 'apps/v1',
  metadata: { name, ...(revision && { annotations: { 'deployment.kubernetes.io/revision': revision } }) },
});

t.test('the newest ReplicaSet has the numerically highest revision', async t => {
  t.equal(newestReplicaSet([set('a', '9'), set('b', '10'), set('c', '2')])?.metadata.name, 'b');
  t.equal(newestReplicaSet([]), undefined);
});

t.test('the newest ReplicaSet is unknown if one of several has no revision', async t => {
  t.equal(newestReplicaSet([set('a', '1'), set('b')]), undefined);
  t.equal(newestReplicaSet([set('a', '1'), set('b', 'x')]), undefined);
  t.equal(newestReplicaSet([set('a')])?.metadata.name, 'a', 'the only one is the newest');
});
