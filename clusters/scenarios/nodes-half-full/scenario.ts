import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'Both workers are more than half full, so the Pods of one worker do not fit on the other',
  fails: { 'capacity/node-loss-headroom': [{ on: 'Cluster cluster', message: 'noRoom' }] },
  fault: async ({ name, kubectl }) => {
    const cores = await kubectl(['get', 'node', `${name}-worker`, '-o', 'jsonpath={.status.allocatable.cpu}']);
    await kubectl(['set', 'resources', 'deployment/cart', `--requests=cpu=${Number(cores) * 600}m`]);
    await kubectl(['rollout', 'status', 'deployment/cart', '--timeout=120s']);
  },
});
