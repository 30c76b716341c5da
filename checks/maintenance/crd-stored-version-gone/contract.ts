import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'CustomResourceDefinition reports.example.com';

export default defineContract(check, {
  pass: [
    'pass-only-storage-version',
    'pass-older-version-served',
    'pass-deprecated-accepted',
    'pass-deprecated-storage-version',
  ],
  fail: {
    'fail-not-served': [
      {
        on,
        message: 'notServed',
        fix: 'kubectl get reports.example.com -A -o name && kubectl get reports.example.com -A -o json | kubectl replace -f - && kubectl patch customresourcedefinition/reports.example.com --subresource=status --type=merge -p \'{"status":{"storedVersions":["v1"]}}\'',
        text: 'may have objects stored as v1alpha1, which is no longer served: an update that removes it fails',
        evidence: ['v1: served, storage version', 'v1alpha1: not served'],
      },
    ],
    'fail-not-defined': [
      {
        on,
        message: 'gone',
        fix: null,
        text: 'may have objects stored as v1alpha1, which is missing from spec.versions: such objects cannot be read',
      },
    ],
    'fail-deprecated': [
      {
        on,
        message: 'deprecated',
        text: 'may have objects stored as v1beta1, which is deprecated: an update that removes it fails',
      },
    ],
  },
  notApplicable: ['na-nothing-stored', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-versions', 'inconclusive-no-status'],
  options: { 'pass-deprecated-accepted': { ignoreDeprecated: true } },
  healthyWithout: {
    'CustomResourceDefinition status.storedVersions[]': 'no object is stored in a version that the list does not name',
    'CustomResourceDefinition spec.versions[].deprecated': 'a version without the field is not deprecated',
  },
});
