import { defineScenario } from 'kubefault/testing';

/** The objects of this custom resource look like metrics to the controller. So the cluster needs no metrics server. */
const metric = 'orders.external.metrics.k8s.io';

export default defineScenario({
  title: 'A HorizontalPodAutoscaler has maxReplicas 2, and the load needs ten Pods',
  fails: {
    'capacity/hpa-at-max': [{ on: 'HorizontalPodAutoscaler autoscaler-maximum-too-low/cart', message: 'atMaximum' }],
  },
  healthy: ({ kubectl }) => kubectl(['wait', '--for=condition=Established', `crd/${metric}`, '--timeout=60s']),
  repair: async ({ kubectl }) => {
    await kubectl(['delete', 'hpa', 'cart']);
    await kubectl(['delete', 'crd', metric]);
  },
  works: async ({ kubectl }) =>
    (await kubectl(['get', 'deployment', 'cart', '-o', 'jsonpath={.status.readyReplicas}'])) === '10',
});
