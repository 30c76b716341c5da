import { defineScenario } from 'kubefault/testing';
import { createNodeEvent, deleteNodeEvent } from '../node-event.ts';

export default defineScenario({
  title: 'A worker has run out of memory, and reports SystemOOM',
  fails: { 'node/system-oom': [{ on: 'Node <worker>', message: 'killed' }] },
  fault: cluster =>
    createNodeEvent(cluster, `${cluster.name}-worker`, {
      reason: 'SystemOOM',
      message: 'System OOM encountered, victim process: java, pid: 4711',
    }),
  repair: cluster => deleteNodeEvent(cluster, `${cluster.name}-worker`),
});
