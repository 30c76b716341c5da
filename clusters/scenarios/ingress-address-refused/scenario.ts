import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The controller of an Ingress may not create a load balancer',
  fails: { 'network/ingress-address-refused': [{ on: 'Ingress ingress-address-refused/web', message: 'refused' }] },
  // The cluster has no cloud. So the scenario writes the event that the AWS Load Balancer Controller would write.
  fault: ({ kubectl, namespace }) => {
    const now = new Date().toISOString();
    const event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'web' },
      involvedObject: { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', namespace, name: 'web' },
      type: 'Warning',
      reason: 'FailedDeployModel',
      message: 'AccessDenied: not authorized to perform: elasticloadbalancing:CreateLoadBalancer',
      firstTimestamp: now,
      lastTimestamp: now,
    };
    return kubectl(['create', '-f', '-'], JSON.stringify(event));
  },
  repair: ({ kubectl }) => kubectl(['delete', 'ingress/web', 'ingressclass/ingress-address-refused']),
});
