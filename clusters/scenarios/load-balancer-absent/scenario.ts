import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Service has type LoadBalancer, and the cluster has no load balancer controller',
  fails: { 'service/load-balancer-pending': [{ on: 'Service load-balancer-absent/cart', message: 'pending' }] },
});
