import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'APIService v1beta1.metrics.k8s.io';

export default defineContract(check, {
  pass: ['pass-available'],
  fail: {
    'fail-no-endpoint': [
      {
        on,
        message: 'unavailable',
        text: 'is unavailable: MissingEndpoints: endpoints for service/metrics-server in "kube-system" have no addresses with port name "https"',
        evidence: [
          'behind Service kube-system/metrics-server, port 443',
          'Pod kube-system/metrics-server-1 is Running, Ready False',
        ],
        fix: null,
        look: 'kubectl describe apiservice/v1beta1.metrics.k8s.io',
      },
    ],
    'fail-alone': [{ on, message: 'unavailable', fix: 'kubectl delete apiservice/v1beta1.metrics.k8s.io' }],
    'fail-not-reached': [{ on, message: 'unavailable' }],
    'fail-unknown': [{ on, message: 'unavailable', text: 'is unavailable: no reason given: no message' }],
    'fail-no-condition': [{ on, message: 'notChecked', text: 'has no Available condition', fix: null }],
    'fail-aggregated-api-left-behind': [
      {
        on: 'APIService v1alpha1.reports.example.com',
        message: 'unavailable',
        fix: 'kubectl delete apiservice/v1alpha1.reports.example.com',
      },
    ],
    'fail-service-misspelt': [
      {
        on: 'APIService v1alpha1.reports.example.com',
        message: 'unavailable',
        fix: 'kubectl patch apiservice/v1alpha1.reports.example.com --type=merge -p \'{"spec":{"service":{"name":"report"}}}\'',
      },
    ],
    'fail-service-lost': [
      {
        on: 'APIService v1alpha1.reports.example.com',
        message: 'unavailable',
        fix: null,
        look: 'kubectl describe apiservice/v1alpha1.reports.example.com',
      },
    ],
    'fail-wrong-port': [
      {
        on: 'APIService v1alpha1.reports.example.com',
        message: 'unavailable',
        fix: 'kubectl patch apiservice/v1alpha1.reports.example.com --type=merge -p \'{"spec":{"service":{"port":8443}}}\'',
      },
    ],
  },
  notApplicable: ['na-local', 'na-local-without-condition'],
  inconclusive: ['inconclusive-lost-a-minute-ago', 'inconclusive-made-just-now'],
  healthyWithout: {
    'APIService spec.service': 'an APIService that names no Service is served by the API server itself',
  },
});
