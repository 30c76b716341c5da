import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The readiness probe of a Pod without a controller uses a port on which nothing listens',
  fails: { 'workload/readiness-failing': [{ on: 'Pod probe-port-wrong/backup', message: 'noneReady' }] },
  // The event shows that the port refuses connections.
  fault: ({ eventually, kubectl }) =>
    eventually('a failed probe', async () => (await kubectl(['get', 'events'])).includes('connection refused')),
});
