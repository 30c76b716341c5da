import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-unique', 'pass-alone', 'pass-nodes-of-kind', 'pass-only-machine-id-compared', 'pass-twin-being-deleted'],
  fail: {
    'fail-same-board-without-machine-id': [
      {
        on: 'Node worker-1',
        message: 'shared',
        fix: null,
        look: 'kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.status.nodeInfo.systemUUID',
      },
      { on: 'Node worker-2', message: 'shared' },
    ],
    'fail-cloned': [
      {
        on: 'Node worker-1',
        message: 'shared',
        text: 'has the same machineID as worker-2: 6f1d',
        fix: null,
        look: 'kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.status.nodeInfo.machineID',
      },
      { on: 'Node worker-1', message: 'shared' },
      { on: 'Node worker-2', message: 'shared' },
      { on: 'Node worker-2', message: 'shared' },
    ],
    'fail-same-board': [
      { on: 'Node worker-1', message: 'shared' },
      { on: 'Node worker-2', message: 'shared' },
    ],
    'fail-cloned-machine': [
      { on: 'Node kind-worker', message: 'shared' },
      { on: 'Node kind-worker', message: 'shared' },
      { on: 'Node kind-worker2', message: 'shared' },
      { on: 'Node kind-worker2', message: 'shared' },
    ],
  },
  notApplicable: ['na-being-deleted', 'na-virtual'],
  inconclusive: ['inconclusive-no-id', 'inconclusive-zeros', 'inconclusive-kernel-unknown'],
  options: { 'pass-only-machine-id-compared': { compare: ['machineID'] } },
});
