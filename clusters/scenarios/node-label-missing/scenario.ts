import { defineScenario } from 'kubefault/testing';

const on = 'Deployment node-label-missing/db';
const workers = ['-l', '!node-role.kubernetes.io/control-plane'];

export default defineScenario({
  title: 'The workers lose the label that a Deployment selects, and the Deployment is scaled up',
  fails: {
    'scheduling/node-selector-mismatch': [{ on, message: 'noMatch' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: ['short', 'belowMinimum'] }],
  },
  mayFail: {
    'rollout/progress-deadline-exceeded': 'its rollout makes no progress',
    'capacity/node-loss-headroom': 'no Node takes what another one loses',
  },
  healthy: async ({ kubectl }) => {
    await kubectl(['label', 'nodes', ...workers, 'disk=ssd', '--overwrite']);
    await kubectl(['scale', 'deployment/db', '--replicas=2']);
    await kubectl(['rollout', 'status', 'deployment/db', '--timeout=120s']);
  },
  fault: async ({ kubectl }) => {
    await kubectl(['label', 'nodes', ...workers, 'disk-']);
    await kubectl(['scale', 'deployment/db', '--replicas=3']);
  },
  repair: async ({ kubectl }) => {
    await kubectl(['delete', 'deployment/db']);
    await kubectl(['label', 'nodes', ...workers, 'disk-']);
  },
});
