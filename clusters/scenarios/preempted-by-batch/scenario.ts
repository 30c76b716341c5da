import { type BrokenCluster, defineScenario } from 'kubefault/testing';

const on = 'Deployment preempted-by-batch/cart';

/** Sets how many places of the resource `lab.example/seat` a Node has. The kubelet copies the number to `allocatable`. */
async function setSeats({ eventually, kubectl, name }: BrokenCluster, seats: string): Promise<void> {
  const node = `${name}-worker`;
  const patch = JSON.stringify({ status: { capacity: { 'lab.example/seat': seats } } });
  await kubectl(['patch', 'node', node, '--subresource=status', '-p', patch]);
  const allocatable = ['get', 'node', node, '-o', 'jsonpath={.status.allocatable.lab\\.example/seat}'];
  await eventually('the new number of seats', async () => (await kubectl(allocatable)) === seats);
}

export default defineScenario({
  title: 'A Pod is preempted by a batch workload of higher priority',
  fails: {
    'scheduling/pod-preempted': [{ on, message: 'preemptedBy' }],
    'scheduling/insufficient-resources': [{ on, message: 'full' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  fault: async cluster => {
    const { kubectl } = cluster;
    await setSeats(cluster, '1');
    await kubectl(['scale', 'deployment/cart', '--replicas=1']);
    await kubectl(['rollout', 'status', 'deployment/cart', '--timeout=60s']);
    await kubectl(['scale', 'deployment/batch', '--replicas=1']);
  },
  repair: async cluster => {
    await cluster.kubectl(['scale', 'deployment/batch', 'deployment/cart', '--replicas=0']);
    await setSeats(cluster, '0');
  },
  // Only one Node has the seat that both Pods need. The option makes the check ignore these Pods.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1001 } },
});
