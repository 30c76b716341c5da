import { defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const daemonSet = ['-n', 'kube-system', 'daemonset/kube-proxy'];
const nodes = ['control-plane', 'worker', 'worker2'];

export default defineScenario({
  title: 'Upgrades have left kube-proxy four minor versions behind',
  fails: {
    'maintenance/version-skew-kube-proxy': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'tooOld' }],
  },
  fault: async ({ kubectl, onNode }) => {
    const image = await kubectl(['get', ...daemonSet, '-o', 'jsonpath={.spec.template.spec.containers[0].image}']);
    // The present image gets the tag of an older version, because a real older image would need a download.
    const older = image.replace(/:v1\.(\d+)/, (_, minor) => `:v1.${Number(minor) - 4}`);
    for (const node of nodes) await onNode(node, `ctr --namespace k8s.io images tag --force ${image} ${older}`);
    await kubectl(['set', 'image', ...daemonSet, `kube-proxy=${older}`]);
    await kubectl(['rollout', 'status', ...daemonSet, '--timeout=120s']);
  },
  works: proxyWorksOn('worker'),
  repair: async ({ kubectl }) => {
    const image = await kubectl([
      'get',
      '-n',
      'kube-system',
      'pods',
      '-l',
      'component=kube-apiserver',
      '-o',
      'jsonpath={.items[0].spec.containers[0].image}',
    ]);
    await kubectl(['set', 'image', ...daemonSet, `kube-proxy=${image.replace('kube-apiserver', 'kube-proxy')}`]);
    await kubectl(['rollout', 'status', ...daemonSet, '--timeout=120s']);
  },
});
