import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-newer', 'pass-one-lease-unused', 'pass-same-revision', 'pass-many-leases'],
  fail: {
    'fail-restored': [
      {
        on: 'Cluster cluster',
        message: 'wentBack',
        text: 'has lost changes: etcd is at revision 4100, but was at revision 9050 at 2026-01-01T11:00:04Z',
      },
    ],
  },
  notApplicable: ['na-other-cluster'],
  inconclusive: [
    'inconclusive-no-leases',
    'inconclusive-no-leases-now',
    'inconclusive-not-recorded',
    'inconclusive-no-revision',
  ],
});
