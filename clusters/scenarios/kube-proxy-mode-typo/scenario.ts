import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const system = ['--namespace', 'kube-system'];

export default defineScenario({
  title: 'The ConfigMap of kube-proxy names a mode that does not exist, and a worker has got a new Pod of it',
  fails: {
    'kube-proxy/config-invalid': [{ on: 'ConfigMap kube-system/kube-proxy', message: 'unknownMode' }],
    'kube-proxy/pod-not-running': [{ on: 'Node <worker2>', message: 'notRunning' }],
    'workload/crash-loop-back-off': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'backOff' }],
    'workload/daemonset-unavailable': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'short' }],
  },
  fault: async cluster => {
    await setMode(cluster, 'iptables', 'iptabels');
    const { kubectl, name, eventually } = cluster;
    const get = (member: string): Promise<string> =>
      kubectl([
        ...system,
        'get',
        'pods',
        ...onWorker2(name),
        '-o',
        `jsonpath={.items[*].status.containerStatuses[*].${member}}`,
      ]);
    const backsOff = async () => {
      // If the new Pod is Ready, the kubelet gave the Pod the old ConfigMap. So the Pod is deleted again.
      if ((await get('ready')) === 'true') await kubectl([...system, 'delete', 'pod', ...onWorker2(name)]);
      return (await get('state.waiting.reason')) === 'CrashLoopBackOff';
    };
    await eventually('the new Pod backs off', backsOff);
  },
  works: proxyWorksOn('worker2'),
  repair: cluster => setMode(cluster, 'iptabels', 'iptables'),
});

/** Arguments of kubectl that select the Pod of kube-proxy on worker2. */
const onWorker2 = (name: string): readonly string[] => [
  '-l',
  'k8s-app=kube-proxy',
  '--field-selector',
  `spec.nodeName=${name}-worker2`,
];

const setMode = async ({ name, kubectl }: BrokenCluster, from: string, to: string): Promise<void> => {
  const configMap = await kubectl([...system, 'get', 'configmap', 'kube-proxy', '-o', 'json']);
  await kubectl([...system, 'replace', '-f', '-'], configMap.replace(`\\nmode: ${from}\\n`, `\\nmode: ${to}\\n`));
  await kubectl([...system, 'delete', 'pod', ...onWorker2(name)]);
};
