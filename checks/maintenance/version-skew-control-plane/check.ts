import { Cluster, ConfigMap, Pod } from 'kubefault/resources';
import {
  apiServers,
  componentOf,
  componentsOf,
  defineCheck,
  excerpt,
  formatVersion,
  minorSkew,
  versionOfImage,
} from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every control plane component is within the supported version skew of its API server',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/releases/version-skew-policy/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Cluster],
  enriches: [ConfigMap],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  messages: {
    newer: {
      text: 'runs {component} {version}, which is newer than its API server {server}',
      severity: 'high',
      repair: 'Run {component} {server} on Node {node}. If an upgrade is under way, upgrade the API server first.',
    },
    tooOld: 'runs {component} {version}, {behind} behind its API server {server}; the supported version skew is 1',
    serversApart: 'runs {component} {version}, {behind} behind API server {server}; the supported version skew is 1',
  },
  repair: 'Finish the upgrade of the control plane on Node {node}, one minor version at a time.',

  examine(pod, { cannotTell, derive, list, report, skip }) {
    const component = componentOf(pod);
    if (!component || pod.metadata.namespace !== 'kube-system') return skip('is not a control plane component');
    if (['etcd', 'cloud-controller-manager'].includes(component)) return skip(`is ${component}, with its own versions`);
    const { containers = [], nodeName: node = 'its Node' } = pod.spec ?? {};
    const image = (containers.find(({ name }) => name === component) ?? containers[0])?.image;
    const version = versionOfImage(image);
    if (!version) return cannotTell(`image ${excerpt(image ?? '', 100)} has no version tag`);
    const servers = derive(apiServers);
    if (!servers) return cannotTell('the version of an API server cannot be read');
    const data = { component, version: formatVersion(version), node };

    if (component === 'kube-apiserver') {
      const behind = minorSkew(servers.highest, version);
      const server = formatVersion(servers.highest);
      if (behind > 1) report('serversApart', { ...data, behind: `${behind} minor versions`, server });
      return;
    }
    // With kubeadm, a component uses the API server on its own Node. Otherwise any API server can answer.
    const local = componentsOf(['kube-apiserver'], { list }).find(
      server => server.pod.spec?.nodeName === node,
    )?.version;
    const { lowest, highest } = local ? { lowest: local, highest: local } : servers;
    const at = {
      repair: (reader: Parameters<typeof repairOf>[3]) => local && repairOf(component, node, local, reader),
    };
    if (minorSkew(version, lowest) > 0) return report('newer', { ...data, server: formatVersion(lowest) }, at);
    const behind = minorSkew(highest, version);
    if (behind > 1)
      report('tooOld', { ...data, behind: `${behind} minor versions`, server: formatVersion(highest) }, at);
  },

  evidence: (_, { list }) =>
    componentsOf(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'], { list }).map(
      ({ pod, version }) => `${pod.metadata.name} runs ${version ? formatVersion(version) : 'an unknown version'}`,
    ),
});
