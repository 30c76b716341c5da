import { Cluster, ConfigMap, Node, Pod } from 'kubefault/resources';
import { defineCheck, externalEtcd, groupBy, isLive, plural, staticComponents, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every etcd keeps its quorum if one member fails',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#multi-node-etcd-cluster',
  subject: Cluster,
  reads: [ConfigMap, Node, Pod],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  grace: '1m',
  options: {
    minMembers: { description: 'Minimum number of members', type: 'integer', minimum: 1, default: 3 },
    allowSingle: { description: 'Accept an etcd of one member', type: 'boolean', default: false },
  },
  messages: {
    tooFew: 'has an etcd with {members}, of which {tolerated} can fail without loss of quorum',
    even: {
      text: 'has an etcd with {members}: an even number tolerates no more failures than one member less',
      severity: 'low',
    },
  },
  repair: 'Add a control plane Node with a member of etcd. An odd number of members is best.',
  causedBy: { 'control-plane/component-missing': 'cluster-wide', 'etcd/stale-member': 'cluster-wide' },

  examine(_, { derive, get, list, options, report, skip }) {
    const pods = (derive(staticComponents).get('etcd') ?? []).filter(isLive);
    const external = pods.length === 0 ? externalEtcd({ get }) : [];
    if (pods.length === 0 && external.length === 0) return skip('does not show the members of its etcd');
    if (external.length === 1) return skip('has one endpoint of an external etcd, which can be a load balancer');
    const nodes = list(Node);
    const isForTests = nodes.length === 1 || nodes.some(({ spec }) => spec?.providerID?.startsWith('kind://'));
    // kOps runs a second etcd for Events. Its Pods have another value of the label `k8s-app`.
    const groups = groupBy(pods, ({ metadata: { labels } }) => labels?.['k8s-app'] ?? '');
    const counts = [...groups].map(([key, members]) => ({ key, size: members.length, related: members.map(toRef) }));
    if (external.length > 0) counts.push({ key: '', size: external.length, related: [] });
    for (const { key, size, related } of counts) {
      if (size === 1 && (options.allowSingle || isForTests)) continue;
      const at = { key, related };
      const tolerated = Math.ceil(size / 2) - 1;
      const members = plural(size, 'member');
      if (size < options.minMembers) report('tooFew', { members, tolerated: tolerated || 'none' }, at);
      else if (size % 2 === 0) report('even', { members }, at);
    }
  },
});
