import { defineScenario } from 'kubefault/testing';

const on = 'Deployment cni-plugin-missing/cart';

/** The container runtime uses the first file of its folder. */
const file = '/etc/cni/net.d/00-absent.conflist';
const network = JSON.stringify({ cniVersion: '0.3.1', name: 'absent', plugins: [{ type: 'absent' }] });

export default defineScenario({
  title: 'The network of a Node is configured with a CNI plugin that is not installed there',
  fails: {
    'network/pod-sandbox-failed': [{ on, message: 'noSandbox' }],
    'workload/container-creating-stuck': [{ on, message: 'noSandbox' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  fault: async ({ kubectl, onNode }) => {
    // The restart makes the runtime read the file before the Pod comes. Running containers stay.
    await onNode('worker', `echo '${network}' > ${file} && systemctl restart containerd`);
    await kubectl(['scale', 'deployment', 'cart', '--replicas=1']);
  },
  repair: async ({ kubectl, onNode }) => {
    await onNode('worker', `rm -f ${file} && systemctl restart containerd`);
    await kubectl(['scale', 'deployment', 'cart', '--replicas=0']);
  },
  // The Pod can run on only one Node, so that `fails` can name its messages. The option makes the check ignore the Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
