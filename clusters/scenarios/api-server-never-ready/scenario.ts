import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';

const manifests = '/etc/kubernetes/manifests';
const flag = '--etcd-readycheck-timeout=1ns';

export default defineScenario({
  title: 'The etcd timeout of the API server is too short, so /readyz always fails',
  fails: {
    'etcd/api-server-cannot-reach-etcd': [{ on: 'Cluster cluster', message: 'unusable' }],
    'control-plane/api-server-not-ready': [{ on: 'Cluster cluster', message: 'checkFails' }],
    'control-plane/component-not-ready': [
      { on: 'Pod kube-system/kube-apiserver-<control-plane>', message: 'noneReady' },
    ],
    'workload/readiness-failing': [{ on: 'Pod kube-system/kube-apiserver-<control-plane>', message: 'noneReady' }],
    'control-plane/kubernetes-service-endpoints-stale': [{ on: 'Service default/kubernetes', message: 'none' }],
  },
  // The API server restarts twice, and the components that wait for the API server restart too.
  within: 420,
  fault: ({ onNode }) =>
    onNode('control-plane', `sed -i 's/^\\( *\\)- kube-apiserver$/&\\n\\1- ${flag}/' ${manifests}/kube-apiserver.yaml`),
  repair: async ({ kubectl, onNode, eventually }) => {
    await onNode('control-plane', `sed -i '/${flag}/d' ${manifests}/kube-apiserver.yaml`);
    await eventually('a ready API server', () => kubectl(['get', '--raw', '/readyz']));
    for (const component of ['kube-controller-manager', 'kube-scheduler'])
      await onNode('control-plane', asNew(`${manifests}/${component}.yaml`));
  },
});
