import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A liveness probe calls a backend, and the backend is down',
  fails: {
    'service/no-ready-endpoints': [{ on: 'Service liveness-asks-backend/stock', message: 'scaledToZero' }],
    'workload/probe-restarts-container': [{ on: 'Deployment liveness-asks-backend/cart', message: 'liveness' }],
    'workload/crash-loop-back-off': [{ on: 'Deployment liveness-asks-backend/cart', message: 'backOff' }],
    'workload/replicas-unavailable': [{ on: 'Deployment liveness-asks-backend/cart', message: 'none' }],
  },
  fault: ({ kubectl }) => kubectl(['scale', 'deployment', 'stock', '--replicas=0']),
  // Checks report the restarts of a Pod for an hour, so the repair replaces the Pod.
  repair: async ({ kubectl }) => {
    await kubectl(['scale', 'deployment', 'stock', '--replicas=1']);
    await kubectl(['rollout', 'status', 'deployment/stock', '--timeout=120s']);
    await kubectl(['delete', 'pods', '-l', 'app=cart']);
  },
  works: async ({ kubectl }) => {
    await kubectl(['exec', 'deployment/cart', '--', 'wget', '-q', '-O-', 'http://stock/']);
    // The Pod has recovered. A new Pod ends the reports of its restarts.
    await kubectl(['delete', 'pods', '-l', 'app=cart']);
  },
});
