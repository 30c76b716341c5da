import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-service-unavailable', 'pass-two-answers', 'pass-was-ready', 'pass-later-answer-differs'],
  fail: {
    'fail-wrong-path': [
      {
        on: 'ReplicaSet shop/cart',
        message: 'notFound',
        text: 'has never been Ready: the readiness probe of container cart gets HTTP 404 for /redy',
      },
    ],
  },
  notApplicable: ['na-finished'],
  inconclusive: ['inconclusive-path-works-in-other-pod'],
  healthyWithout: {
    'Event involvedObject.**': 'the event is about another container',
    'Event message': 'nothing else shows the answer of the probe',
    'Event count': 'an event without a count happened once',
    'Pod spec.containers.**': 'a container without the probe gets no answer',
    'Pod status.**': 'a container that does not run is not probed',
  },
});
