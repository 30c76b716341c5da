import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A workload is scaled to zero while another program is configured to use its Service',
  fails: {
    'service/no-ready-endpoints': [{ on: 'Service needed-service-scaled-to-zero/stock', message: 'scaledToZero' }],
  },
  works: ({ kubectl }) => kubectl(['exec', 'deployment/cart', '--', 'wget', '-q', '-O-', 'http://stock/']),
});
