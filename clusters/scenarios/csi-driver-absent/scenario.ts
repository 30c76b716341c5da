import { defineScenario } from 'kubefault/testing';

const on = 'Deployment csi-driver-absent/db';

export default defineScenario({
  title: 'A Pod has a volume of a CSI driver that does not run on its Node',
  fails: {
    'storage/csi-driver-not-registered': [{ on: 'Node <worker>', message: 'notRegistered' }],
    'storage/mount-failed': [{ on, message: 'notMounted' }],
    'workload/container-creating-stuck': [{ on, message: 'noSandbox' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  // The Pod can run on only one Node, so that `fails` can name this Node. The option makes the check ignore the Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
