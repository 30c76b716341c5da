import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-later', 'pass-never-removed'],
  fail: {
    'fail-next': [
      {
        on,
        message: 'removedNext',
        text: 'clients use the deprecated API flowcontrol.apiserver.k8s.io/v1beta3 flowschemas, which is removed in v1.35',
      },
    ],
    'fail-planned': [
      {
        on,
        message: 'removed',
        text: 'clients use the deprecated API flowcontrol.apiserver.k8s.io/v1beta3 flowschemas, which is removed in v1.36; the upgrade to v1.36.0 is planned',
      },
    ],
  },
  inconclusive: ['inconclusive-not-recorded', 'inconclusive-unknown-version'],
  settings: { 'fail-planned': { targetVersion: 'v1.36.0' } },
  noScenario: 'Kubernetes v1.34 serves no API version that a later version removes.',
});
