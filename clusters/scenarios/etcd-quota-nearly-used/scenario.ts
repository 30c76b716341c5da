import { defineScenario } from 'kubefault/testing';
import { etcdSize, fillEtcd, setEtcdQuota } from '../etcd-quota.ts';
import { etcdctl } from '../etcdctl.ts';
import { withoutOldRestarts } from '../old-restarts.ts';

export default defineScenario({
  title: 'etcd has nearly reached its space quota',
  fails: { 'etcd/db-size-near-quota': [{ on: 'Cluster cluster', message: 'nearQuota' }] },
  allow: ['metrics'],
  options: withoutOldRestarts,
  within: 420,
  fault: async cluster => {
    await fillEtcd(cluster);
    // The API server does the same within ten minutes.
    const [, revision] = /"revision":(\d+)/.exec(await etcdctl(cluster, 'endpoint status -w json')) ?? [];
    await etcdctl(cluster, `compact --physical ${revision}`);
    await setEtcdQuota(cluster, Math.round((await etcdSize(cluster)) / 0.85));
  },
  works: async cluster => (await etcdSize(cluster)) < 15_000_000,
  repair: cluster => setEtcdQuota(cluster, undefined),
});
