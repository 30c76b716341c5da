import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A ConfigMap is changed, and a running Pod keeps the old value in an environment variable',
  fails: {
    'config/stale-config-in-running-pod': [{ on: 'Deployment configmap-changed-under-pod/cart', message: 'stale' }],
  },
  repair: async ({ kubectl }) => {
    await kubectl(['rollout', 'restart', 'deployment/cart']);
    await kubectl(['rollout', 'status', 'deployment/cart', '--timeout=120s']);
  },
  works: async ({ kubectl }) =>
    (await kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'echo "[$GREETING]"'])).trim() === '[goodbye]',
});
