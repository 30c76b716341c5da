import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'StatefulSet shop/db';

export default defineContract(check, {
  pass: ['pass-headless', 'pass-selects-one-pod'],
  fail: {
    'fail-service-missing': [
      {
        on,
        message: 'missing',
        text: 'has serviceName db, but this Service does not exist, so db-0.db does not resolve',
      },
    ],
    'fail-one-pod-names-peer': [
      {
        on,
        message: 'missing',
        fix: 'kubectl create service clusterip db --clusterip=None -n shop && kubectl set selector service/db -n shop app=db',
      },
    ],
    'fail-not-headless': [
      {
        on,
        message: 'notHeadless',
        text: 'has serviceName db, but this Service is not headless, so db-0.db resolves only with CoreDNS',
      },
    ],
    'fail-selects-others': [
      {
        on,
        message: 'selectsOthers',
        fix: 'kubectl set selector service/db -n shop app=db',
        text: 'has serviceName db, but this Service does not select its Pods, so db-0.db does not resolve',
      },
    ],
    'fail-service-of-other-pods': [{ on: 'StatefulSet shop/db', message: 'selectsOthers', fix: null }],
  },
  notApplicable: ['na-one-pod', 'na-names-no-service', 'na-endpoints-by-hand', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: {
    'StatefulSet spec.replicas': 'a single Pod needs no DNS name',
    'StatefulSet spec.serviceName': 'a StatefulSet without a serviceName requests no DNS names',
    'StatefulSet spec.template.**': 'a Pod that refers to no peer needs no DNS name',
    'Service spec.selector.**': 'Kubernetes does not manage the endpoints of a Service without a selector',
  },
});
