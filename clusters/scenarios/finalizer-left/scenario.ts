import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A deleted Pod is stuck in Terminating, because no controller removes its finalizer',
  fails: {
    'workload/stuck-terminating': [{ on: 'Pod finalizer-left/backup', message: 'heldByFinalizers' }],
  },
  healthy: ({ kubectl }) => kubectl(['wait', 'pod/backup', '--for=condition=Ready', '--timeout=120s']),
  fault: ({ kubectl }) => kubectl(['delete', 'pod', 'backup', '--wait=false']),
  repair: ({ kubectl }) =>
    kubectl(['patch', 'pod', 'backup', '--type=json', '-p', '[{"op":"remove","path":"/metadata/finalizers"}]']),
  works: async ({ kubectl }) => (await kubectl(['get', 'pods', '-o', 'name'])).trim() === '',
});
