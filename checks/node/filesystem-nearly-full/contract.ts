import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-enough', 'pass-no-inodes'],
  fail: {
    'fail-bytes': [
      {
        on,
        message: 'bytes',
        text: 'is low on disk space: the filesystem of the kubelet has 14.5Gi of 100Gi free',
        fix: null,
        look: 'du -xh -d 3 /var/lib /var/log | sort -h | tail -n 20',
      },
    ],
    'fail-inodes': [
      {
        on,
        message: 'inodes',
        text: 'is low on inodes: the filesystem of the kubelet has 99999 of 1000000 free',
        fix: null,
        look: 'du -xh --inodes -d 3 /var/lib /var/log | sort -h | tail -n 20',
      },
    ],
    'fail-images': [{ on, message: 'bytes' }],
    'fail-containers': [
      { on, message: 'bytes', text: 'is low on disk space: the filesystem of containers has 2Gi of 40Gi free' },
    ],
  },
  notApplicable: ['na-not-ready', 'na-virtual'],
  inconclusive: ['inconclusive-no-size', 'inconclusive-no-free-space'],
  healthyWithout: {
    'Document json.node.runtime.**': 'images are usually on the filesystem of the kubelet',
    'Document json.node.fs.inodesFree': 'some filesystems have no fixed number of inodes',
  },
  noScenario: 'kind Nodes share the disk of their host, so filling it would break other programs.',
});
