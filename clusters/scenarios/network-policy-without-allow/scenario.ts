import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A NetworkPolicy denies all incoming traffic, and no other policy allows any',
  fails: {
    'network/network-policy-isolates-service': [{ on: 'Service network-policy-without-allow/cart', message: 'nobody' }],
  },
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'wget -q -O- http://cart/ 2>&1 | grep HTTP/']),
});
