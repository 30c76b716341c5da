import { type BrokenCluster, defineScenario } from 'kubefault/testing';

/** Runs a script on each Node that has kindnetd. kindnetd enforces NetworkPolicies with a table of nftables. */
async function onNodesWithKindnet({ onNode }: BrokenCluster, script: string): Promise<void> {
  for (const node of ['control-plane', 'worker', 'worker2'])
    await onNode(node, `if pgrep -x kindnetd; then ${script}; fi`);
}

export default defineScenario({
  title: 'A NetworkPolicy is created in a cluster whose CNI plugin enforces none',
  fails: { 'network/network-policy-not-enforced': [{ on: 'Cluster cluster', message: 'ignored' }] },
  allow: ['probe'],
  fault: cluster =>
    onNodesWithKindnet(cluster, 'pkill -STOP -x kindnetd; nft delete table inet kindnet-network-policies || true'),
  repair: async cluster => {
    await cluster.kubectl(['delete', 'networkpolicy', 'only-own-namespace']);
    await onNodesWithKindnet(cluster, 'pkill -CONT -x kindnetd');
  },
});
