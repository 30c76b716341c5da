import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { etcdSize, setEtcdQuota } from '../etcd-quota.ts';

/** Creates and deletes 30 MB of ConfigMaps. The file of etcd stays as large. */
async function fill({ kubectl }: BrokenCluster): Promise<void> {
  const inDefault = ['--namespace', 'default'];
  const items = Array.from({ length: 30 }, (_, i) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `large-${i}`, labels: { lab: 'large' } },
    data: { text: 'x'.repeat(1_000_000) },
  }));
  await kubectl([...inDefault, 'create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await kubectl([...inDefault, 'delete', 'configmaps', '-l', 'lab=large', '--wait=false']);
}

export default defineScenario({
  title: 'etcd has nearly reached its space quota',
  fails: { 'etcd/db-size-near-quota': [{ on: 'Cluster cluster', message: 'nearQuota' }] },
  allow: ['metrics'],
  options: { 'workload/liveness-restarts': { window: '10s' } },
  within: 420,
  fault: async cluster => {
    await fill(cluster);
    await setEtcdQuota(cluster, Math.round((await etcdSize(cluster)) / 0.85));
  },
  repair: cluster => setEtcdQuota(cluster, undefined),
});
