import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const system = ['--namespace', 'kube-system'];

/** Changes the source of the variable NODE_NAME, and replaces only the Pod on worker2. */
const takeNameFrom = async (
  { name, kubectl, eventually }: BrokenCluster,
  fieldPath: string,
  type: 'OnDelete' | 'RollingUpdate',
): Promise<void> => {
  const patch = [
    { op: 'replace', path: '/spec/updateStrategy', value: { type } },
    { op: 'replace', path: '/spec/template/spec/containers/0/env/0/valueFrom/fieldRef/fieldPath', value: fieldPath },
  ];
  await kubectl([...system, 'patch', 'daemonset', 'kube-proxy', '--type=json', '-p', JSON.stringify(patch)]);
  const onWorker2 = ['-l', 'k8s-app=kube-proxy', '--field-selector', `spec.nodeName=${name}-worker2`];
  await kubectl([...system, 'delete', 'pod', ...onWorker2]);
  const state = ['-o', 'jsonpath={.items[*].status.containerStatuses[*].ready}'];
  const isReady = async () => (await kubectl([...system, 'get', 'pods', ...onWorker2, ...state])) === 'true';
  await eventually('the new Pod', isReady);
};

export default defineScenario({
  title: 'On a worker, kube-proxy gets the name of its Pod as --hostname-override',
  fails: { 'kube-proxy/hostname-mismatch': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'otherField' }] },
  fault: cluster => takeNameFrom(cluster, 'metadata.name', 'OnDelete'),
  works: proxyWorksOn('worker2'),
  repair: cluster => takeNameFrom(cluster, 'spec.nodeName', 'RollingUpdate'),
});
