import { defineScenario } from 'kubefault/testing';
import { etcdctl } from '../etcdctl.ts';

export default defineScenario({
  title: 'The list of etcd members has a member whose machine does not exist',
  fails: { 'etcd/stale-member': [{ on: 'Cluster cluster', message: 'stale' }] },
  allow: ['exec'],
  // A learner does not vote, so etcd works without it.
  fault: cluster => etcdctl(cluster, 'member add gone --learner --peer-urls=https://10.99.0.1:2380'),
  works: async cluster => (await etcdctl(cluster, 'member list')).trim().split('\n').length === 1,
  repair: async cluster => {
    const members = await etcdctl(cluster, 'member list');
    const id = /^(\w+), unstarted/m.exec(members)?.[1] ?? '';
    await etcdctl(cluster, `member remove ${id}`);
  },
});
