import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';

const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const holder = ['-n', 'kube-system', 'get', 'lease', 'kube-scheduler', '-o', 'jsonpath={.spec.holderIdentity}'];

export default defineScenario({
  title: 'The scheduler is restarted twice in a row, and its Lease gets a new holder each time',
  fails: { 'control-plane/leader-flapping': [{ on: 'Lease kube-system/kube-scheduler', message: 'flapping' }] },
  allow: ['history'],
  // Two restarts fit into this window. The window is short, so that the repaired cluster soon passes.
  options: { 'control-plane/leader-flapping': { maxTransitions: 1, window: '2m' } },
  fault: async ({ kubectl, onNode, eventually }) => {
    for (const time of ['first', 'second']) {
      const before = await kubectl(holder);
      await onNode('control-plane', asNew(manifest));
      await eventually(`the ${time} new holder of the lock`, async () => !['', before].includes(await kubectl(holder)));
    }
  },
  repair: async () => {},
});
