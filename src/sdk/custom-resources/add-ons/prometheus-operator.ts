import { type AddOn, sheetsFor } from '../sheet.ts';

export const prometheusOperator: AddOn = {
  name: 'Prometheus operator',
  reference: 'https://prometheus-operator.dev/docs/api-reference/api/',
  sheets: [
    ...sheetsFor(['Prometheus', 'PrometheusAgent', 'Alertmanager', 'ThanosRuler'], {
      group: 'monitoring.coreos.com',
      normal: ['spec.paused=true', 'spec.replicas=0'],
      down: ['Reconciled=False', 'Available=False for 10m'],
      degraded: ['Available=Degraded for 15m'],
      healthy: ['Available=True'],
      operator: ['prometheus-operator', 'kube-prometheus-stack-operator', 'kube-prometheus-stack-prometheus-operator'],
      repair:
        'If Reconciled is False, correct the configuration or the Secret that the message names. Otherwise, read the log of the Pod that is not Ready.',
    }),
  ],
};
