import { type BrokenCluster, defineScenario } from 'kubefault/testing';

/** Changes the resolv.conf of worker2, and replaces the Pod there. Running Pods keep their old file. */
const change =
  (script: string) =>
  async ({ kubectl, onNode }: BrokenCluster): Promise<void> => {
    await onNode('worker2', script);
    await kubectl(['delete', 'pods', '--all', '--wait=true']);
  };

// The first server stays, so the Node still resolves names. These addresses are only for documentation.
const servers = ['192.0.2.1', '192.0.2.2', '192.0.2.3'].map(address => `nameserver ${address}\\n`).join('');

export default defineScenario({
  title: 'A worker has more nameservers than a Pod can use',
  fails: { 'dns/resolv-conf-limits-exceeded': [{ on: 'Node <worker2>', message: 'node' }] },
  fault: change(`cp /etc/resolv.conf /var/tmp/ && printf '${servers}' >> /etc/resolv.conf`),
  // The file is a mount of the container, and can be written but not replaced.
  repair: async cluster => {
    await change('cat /var/tmp/resolv.conf > /etc/resolv.conf')(cluster);
    // Pods of kube-system on this Node can have the event too.
    await cluster.kubectl(['-n', 'kube-system', 'delete', 'events', '--field-selector', 'reason=DNSConfigForming']);
  },
  // The Pod can run on only one Node, so that `fails` can name this Node. The option makes the check ignore the Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
