import { ControlPlaneMachines } from 'kubefault/documents';
import { Cluster } from 'kubefault/resources';
import { defineCheck, machinesInOutage, nodesWithPods, showLogFiles } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No etcd is without a leader during an outage of the API',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  subject: Cluster,
  documents: [ControlPlaneMachines],
  messages: { noLeader: 'its etcd has no quorum: etcd runs on {nodes}, but cannot elect a leader' },
  repair:
    'Start the other members of etcd, or open port 2380 between the members. Restore a snapshot only if most members are lost for good.',
  causedBy: {
    'control-plane/static-pod-down': 'related',
    'etcd/member-unhealthy': 'related',
    'node/zone-outage': 'cluster-wide',
    'node/heartbeat-lost': 'related',
  },

  examine(cluster, { cannotTell, read, report }) {
    const { machines = [] } = machinesInOutage(cluster, { cannotTell, read }) ?? {};
    const running = machines.filter(({ etcd }) => etcd?.process === 'running');
    for (const { node, etcd } of running) if (!etcd?.log) cannotTell(`Node ${node} has no log of etcd`);
    // If one member has a leader, the other members are only cut off from the majority.
    if (running.length === 0 || !running.every(({ etcd }) => etcd?.log?.lacksLeader)) return;
    const nodes = running.map(({ node }) => `Node ${node}`).join(', ');
    report(
      'noLeader',
      { nodes },
      {
        related: nodesWithPods(machines, 'etcd'),
        repair: () => ({ look: running.map(({ node }) => showLogFiles(node, 'etcd'))[0] }),
      },
    );
  },

  evidence: ({ outage }, { read }) =>
    (outage === undefined ? [] : read(ControlPlaneMachines, {}).machines).flatMap(({ node, etcd }) =>
      etcd?.process === 'running' ? (etcd.log?.problems ?? []).slice(-1).map(line => `${node}: ${line}`) : [],
    ),
});
