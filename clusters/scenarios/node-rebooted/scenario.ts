import { defineScenario } from 'kubefault/testing';
import { createNodeEvent, deleteNodeEvent } from '../node-event.ts';

export default defineScenario({
  title: 'A worker has rebooted, and was not cordoned before',
  fails: { 'node/unexpected-reboot': [{ on: 'Node <worker2>', message: 'rebooted' }] },
  fault: async cluster => {
    const node = `${cluster.name}-worker2`;
    // Events of an earlier scenario may say that the Node was cordoned.
    const selector = ['--field-selector', `involvedObject.name=${node}`];
    await cluster.kubectl(['--namespace', 'default', 'delete', 'events', ...selector]);
    await createNodeEvent(cluster, node, {
      reason: 'Rebooted',
      message: `Node ${node} has been rebooted, boot id: 7c1e0d3a-5f3b-4f0e-9c55-2d0f5f0f9b11`,
    });
  },
  repair: cluster => deleteNodeEvent(cluster, `${cluster.name}-worker2`),
});
