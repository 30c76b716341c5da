import { defineScenario } from 'kubefault/testing';

const on = 'Deployment node-takes-few-pods/cart';
const config = '/var/lib/kubelet/config.yaml';

export default defineScenario({
  title: 'A Deployment needs more Pods on a Node than maxPods allows',
  fails: {
    'capacity/node-pod-slots-exhausted': [{ on: 'Node <worker>', message: 'full' }],
    'scheduling/insufficient-resources': [{ on, message: 'full' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'belowMinimum' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  fault: async ({ eventually, kubectl, name, onNode }) => {
    await onNode('worker', `echo 'maxPods: 12' >> ${config} && systemctl restart kubelet`);
    const allocatable = ['get', 'node', `${name}-worker`, '-o', 'jsonpath={.status.allocatable.pods}'];
    await eventually('the new number of Pods', async () => (await kubectl(allocatable)) === '12');
    await kubectl(['scale', 'deployment/cart', '--replicas=14']);
  },
  repair: async ({ kubectl, onNode }) => {
    await kubectl(['scale', 'deployment/cart', '--replicas=1']);
    await onNode('worker', `sed -i '/^maxPods: 12$/d' ${config} && systemctl restart kubelet`);
  },
  // The Pods may run on one Node only, as this scenario needs. The option makes the check ignore these Pods.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
