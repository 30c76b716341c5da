import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: ['pass-enough'],
  fail: {
    'fail-bytes': [
      {
        on,
        message: 'bytes',
        fix: `kubectl patch persistentvolumeclaim/data -n shop -p '{"spec":{"resources":{"requests":{"storage":"'<SIZE>'"}}}}'`,
        text: 'is nearly full: 9.5Gi of 100Gi are free',
        evidence: ['StorageClass standard allows volume expansion'],
      },
    ],
    'fail-shared-with-virtual-node': [{ on, message: 'bytes' }],
    'fail-inodes': [{ on, message: 'inodes', text: 'is low on inodes: 49999 of 1000000 are free' }],
  },
  notApplicable: ['na-block-device', 'na-not-used', 'na-pod-not-started', 'na-host-path', 'na-virtual-nodes'],
  inconclusive: ['inconclusive-no-size', 'inconclusive-no-free-space'],
  healthyWithout: {
    'Pod spec.**': 'a claim that no Pod uses is not mounted',
    'Pod status.**': 'a claim is mounted only while a Pod runs',
    'Document json.pods[].volume[].inodes': 'some filesystems have no fixed number of inodes',
    'Document json.pods[].volume[].inodesFree': 'some filesystems have no fixed number of inodes',
  },
});
