import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A worker is drained, and a PodDisruptionBudget blocks the eviction of its last Pod',
  fails: {
    'maintenance/pdb-blocks-all-evictions': [{ on: 'PodDisruptionBudget drain-blocked/cart', message: 'blocksDrain' }],
    'maintenance/drain-incomplete': [{ on: 'Node <worker>', message: 'mostlyEmpty' }],
    // The drain cordoned the Node, so the PodDisruptionBudget does not explain this finding.
    'maintenance/node-left-cordoned': [{ on: 'Node <worker>', message: 'cordoned', apart: true }],
  },
  fault: async ({ name, kubectl }) => {
    const drain = ['drain', `${name}-worker`, '--ignore-daemonsets', '--delete-emptydir-data', '--timeout=10s'];
    // The drain has to fail, because the PodDisruptionBudget blocks the eviction.
    await kubectl(drain).catch(() => {});
  },
  works: async ({ name, kubectl }) => {
    await kubectl(['drain', `${name}-worker`, '--ignore-daemonsets', '--delete-emptydir-data', '--timeout=60s']);
    await kubectl(['uncordon', `${name}-worker`]);
  },
  repair: async ({ name, kubectl }) => {
    await kubectl(['delete', 'poddisruptionbudget', 'cart', '--ignore-not-found']);
    await kubectl(['uncordon', `${name}-worker`]);
  },
  // The Pod can run on only one Node, so that `fails` can name this Node. The option makes the check ignore the Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
