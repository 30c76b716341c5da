import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/db-1';

export default defineContract(check, {
  pass: ['pass-volume-can-be-shared', 'pass-attached-here', 'pass-runs', 'pass-attached-nowhere'],
  fail: {
    'fail-node-lost': [
      {
        on,
        message: 'attached',
        fix: 'kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute',
        text: 'has a Multi-Attach error: volume pv-1 is still attached to Node worker-1',
        evidence: ['pv-1 is attached to worker-1. The Node has Ready=Unknown'],
      },
    ],
    'fail-used-by-other-pod': [
      {
        on,
        message: 'inUse',
        look: 'kubectl describe volumeattachment/csi-worker-1',
        text: 'has a Multi-Attach error: volume pv-1 is used by Pod db-0 on Node worker-1',
      },
    ],
    'fail-rolling-update': [
      {
        on: 'Deployment shop/db',
        message: 'inUse',
        fix: `kubectl patch deployment/db -n shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`,
      },
    ],
  },
  notApplicable: ['na-pod-alone', 'na-being-deleted'],
  inconclusive: ['inconclusive-scheduled-just-now'],
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node waits for the scheduler',
    'Pod spec.volumes.**': 'a Pod without the volume does not wait for it',
    'PersistentVolumeClaim spec.volumeName': 'a claim without a volume has nothing to attach',
    'VolumeAttachment spec.(source.persistentVolumeName)': 'the attachment is for another volume',
  },
  noScenario: 'The test clusters have no CSI driver, so none of their volumes is ever attached to a Node.',
});
