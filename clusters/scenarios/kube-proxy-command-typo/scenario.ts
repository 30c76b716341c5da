import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const system = ['--namespace', 'kube-system'];

/** Changes the command, and replaces only the Pod on worker2. */
const renameProgram = async (
  { name, kubectl }: BrokenCluster,
  program: string,
  type: 'OnDelete' | 'RollingUpdate',
): Promise<void> => {
  const patch = [
    { op: 'replace', path: '/spec/updateStrategy', value: { type } },
    { op: 'replace', path: '/spec/template/spec/containers/0/command/0', value: `/usr/local/bin/${program}` },
  ];
  await kubectl([...system, 'patch', 'daemonset', 'kube-proxy', '--type=json', '-p', JSON.stringify(patch)]);
  const onWorker2 = ['-l', 'k8s-app=kube-proxy', '--field-selector', `spec.nodeName=${name}-worker2`];
  await kubectl([...system, 'delete', 'pod', ...onWorker2]);
};

export default defineScenario({
  title: 'The command of kube-proxy is misspelt, and a worker has got a new Pod of it',
  fails: {
    'kube-proxy/daemonset-spec-invalid': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'otherProgram' }],
    'kube-proxy/pod-not-running': [{ on: 'Node <worker2>', message: 'notRunning' }],
    'workload/container-start-error': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'notStarted' }],
    'workload/crash-loop-back-off': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'backOff' }],
    'workload/daemonset-unavailable': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'short' }],
  },
  fault: cluster => renameProgram(cluster, 'kube-proxi', 'OnDelete'),
  works: proxyWorksOn('worker2'),
  repair: cluster => renameProgram(cluster, 'kube-proxy', 'RollingUpdate'),
});
