import { defineScenario } from 'kubefault/testing';
import { etcdSize, fillEtcd, setEtcdQuota } from '../etcd-quota.ts';
import { etcdctl } from '../etcdctl.ts';
import { withoutOldRestarts } from '../old-restarts.ts';

const frozen = 'nothing can be written, so its last state stays';

export default defineScenario({
  title: 'etcd has exceeded its space quota, and raises the alarm NOSPACE',
  fails: { 'etcd/nospace-alarm': [{ on: 'Cluster cluster', message: 'alarm' }] },
  mayFail: {
    'control-plane/component-error-logs': 'components report each refused change',
    'control-plane/component-not-ready': frozen,
    'control-plane/controller-manager-inactive': frozen,
    'control-plane/scheduler-inactive': frozen,
    'node/heartbeat-lost': frozen,
    'node/lease-stale': frozen,
    'workload/application-error-logs': 'programs report each refused change',
    'workload/crash-loop-back-off': frozen,
    'workload/readiness-failing': frozen,
  },
  allow: ['exec'],
  options: withoutOldRestarts,
  within: 420,
  fault: async cluster => {
    await fillEtcd(cluster);
    await setEtcdQuota(cluster, Math.round((await etcdSize(cluster)) / 2));
  },
  works: ({ kubectl }) => kubectl(['annotate', '--overwrite', 'namespace', 'default', `written=${Date.now()}`]),
  repair: async cluster => {
    await setEtcdQuota(cluster, undefined);
    await etcdctl(cluster, 'alarm disarm');
  },
});
