import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Service is changed to type LoadBalancer, and the cluster has no load balancer controller',
  fails: { 'service/load-balancer-pending': [{ on: 'Service load-balancer-absent/cart', message: 'pending' }] },
  fault: ({ kubectl }) => kubectl(['patch', 'service', 'cart', '-p', '{"spec":{"type":"LoadBalancer"}}']),
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'wget -q -O- http://cart/ 2>&1 | grep HTTP/']),
  repair: ({ kubectl }) => kubectl(['delete', 'service', 'cart']),
});
