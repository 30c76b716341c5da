import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-in-time', 'pass-same-second'],
  fail: {
    'fail-killed': [
      {
        on: 'StatefulSet shop/db',
        message: 'killed',
        text: 'has replaced 2 Pods in the last hour, and each stayed Terminating for the whole grace period of 30s',
      },
    ],
    'fail-at-limits': [{ on: 'StatefulSet shop/db', message: 'killed' }],
  },
  notApplicable: [
    'na-nothing-replaced',
    'na-waited-for-each-other',
    'na-scaled-down-and-up',
    'na-short-grace',
    'na-being-deleted',
    'na-other-events',
  ],
  healthyWithout: {
    'StatefulSet spec.(template.spec.terminationGracePeriodSeconds)': 'the default is 30 seconds',
    'Pod metadata.ownerReferences.**': 'a Pod without this owner does not belong to the StatefulSet',
    'Pod metadata.creationTimestamp': 'only a Pod with a known time shows how its predecessor stopped',
    'Event involvedObject.**': 'only an event about the earlier Pod shows that it was stopped',
    'Event message': 'only the event of a stop shows that the earlier Pod was stopped',
    'Event reason': 'only the event of a stop shows that the earlier Pod was stopped',
  },
  options: {
    'pass-same-second': { minStops: 1 },
    'na-other-events': { minStops: 1 },
  },
});
