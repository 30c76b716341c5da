import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';

const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
const removed = '/var/tmp/kube-controller-manager.yaml';

export default defineScenario({
  title: 'A Deployment is changed while there is no controller manager',
  fails: {
    'control-plane/component-missing': [{ on: 'Node <control-plane>', message: 'missingEverywhere' }],
    'control-plane/controller-manager-inactive': [
      { on: 'Lease kube-system/kube-controller-manager', message: 'stale' },
    ],
    'rollout/generation-not-observed': [{ on: 'Deployment change-not-noticed/cart', message: 'behind' }],
  },
  mayFail: {
    'rollout/progress-deadline-exceeded': 'a change that no controller has seen is an unfinished rollout, too',
  },
  fault: async ({ kubectl, onNode, eventually }) => {
    await onNode('control-plane', `mv ${manifest} ${removed}`);
    const pods = ['--namespace', 'kube-system', 'get', 'pods', '-l', 'component=kube-controller-manager', '-o', 'name'];
    await eventually('the controller manager is gone', async () => (await kubectl(pods)) === '');
    // This field changes no Pod.
    await kubectl(['patch', 'deployment', 'cart', '-p', '{"spec":{"revisionHistoryLimit":5}}']);
  },
  works: ({ kubectl }) => kubectl(['rollout', 'status', 'deployment/cart', '--timeout=10s']),
  repair: ({ onNode }) => onNode('control-plane', `${asNew(removed)} && mv ${removed} ${manifest}`),
});
