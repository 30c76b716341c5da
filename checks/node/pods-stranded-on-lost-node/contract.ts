import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const stateful = 'StatefulSet shop/db';
const stateless = 'ReplicaSet shop/db';

export default defineContract(check, {
  pass: ['pass-node-ready', 'pass-replaced', 'pass-volume-detached'],
  fail: {
    'fail-stateful': [
      {
        on: stateful,
        message: 'holdsName',
        text: 'is stuck in Terminating on NotReady Node worker-1, so its StatefulSet cannot replace it',
        fix: 'kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute',
      },
    ],
    'fail-not-evicted': [
      {
        on: stateless,
        message: 'notEvicted',
        text: 'is not evicted from NotReady Node worker-1, so it is not replaced',
        fix: 'kubectl delete pods -n shop db-0 --wait=false',
      },
    ],
    'fail-volume': [
      {
        on: stateless,
        message: 'holdsVolume',
        text: 'keeps volume pv-1 attached to NotReady Node worker-1, so its replacement cannot start',
      },
    ],
    'fail-no-toleration': [{ on: stateful, message: 'notEvicted' }],
    'fail-not-ready-toleration-expired': [{ on: 'ReplicaSet shop/db', message: 'notEvicted' }],
    'fail-not-evicted-with-labels': [
      {
        on: 'ReplicaSet shop/db',
        message: 'notEvicted',
        fix: 'kubectl delete pods -n shop -l app=db,pod-template-hash=5d4f --field-selector spec.nodeName=worker-1 --wait=false',
      },
    ],
  },
  notApplicable: [
    'na-no-owner',
    'na-finished',
    'na-daemon-set',
    'na-tolerates-without-end',
    'na-no-node',
    'na-first-toleration-has-no-limit',
  ],
  inconclusive: [
    'inconclusive-tolerated',
    'inconclusive-just-lost',
    'inconclusive-tolerated-without-grace',
    'inconclusive-odd-status',
  ],
  options: { 'inconclusive-tolerated-without-grace': { grace: '0s' } },
  healthyWithout: {
    'Pod metadata.ownerReferences.**': 'a Pod without a controller is never replaced',
    'Pod spec.nodeName': 'a Pod without a Node is not on a lost Node',
    'Pod spec.tolerations.**': 'a Pod without tolerationSeconds stays on purpose',
    'Pod spec.volumes.**': 'a Pod without volumes has nothing attached',
    'PersistentVolumeClaim spec.volumeName': 'a claim without a volume has nothing attached',
    'VolumeAttachment spec.**': 'the attachment has to name the volume and the Node',
  },
});
