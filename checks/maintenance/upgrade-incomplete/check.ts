import { Cluster, ConfigMap, Node, Pod } from 'kubefault/resources';
import { defineCheck, formatVersion, minorSkew, parseVersion } from 'kubefault/sdk';
import { configuredVersion, describeParts, nameNodes, partsOf } from './facts.ts';

const kubeadm = { namespace: 'kube-system', name: 'kubeadm-config' } as const;

export default defineCheck({
  version: 2,
  title: 'Every control plane component and kubelet runs the same Kubernetes version',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/',
  subject: Cluster,
  reads: [Node, Pod, ConfigMap],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  grace: '72h',
  options: {
    ignorePatch: { description: 'Compare only minor versions', type: 'boolean', default: true },
  },
  messages: {
    mixed: {
      text: 'runs mixed Kubernetes versions: {versions}',
      repair: 'Upgrade these Nodes to {newest}: {behind}.',
    },
    kubeadmConfig: {
      text: 'runs API server {server}, but kubeadm-config has kubernetesVersion {config}',
      repair: 'Run the upgrade of kubeadm to {version} again on a control plane Node. That is safe to repeat.',
    },
  },
  causedBy: {
    'maintenance/version-skew-control-plane': 'cluster-wide',
    'maintenance/version-skew-kubelet': 'cluster-wide',
    'maintenance/version-skew-kube-proxy': 'cluster-wide',
    'maintenance/drain-incomplete': 'related',
    'maintenance/legacy-package-repository': 'related',
    'node/kubelet-config-invalid': 'related',
  },

  examine(cluster, { cannotTell, get, list, options, report }) {
    const whole = !options.ignorePatch;
    const server = parseVersion(cluster.version);
    if (!server) return cannotTell('the version of the API server cannot be read');
    const { parts, unknown } = partsOf(server, { list });
    const text = (part: (typeof parts)[number]): string => formatVersion(part.version, whole);
    const newest = parts.reduce((a, b) =>
      (minorSkew(b.version, a.version) || b.version.patch - a.version.patch) > 0 ? b : a,
    );
    const highest = parts
      .filter(({ name }) => name !== 'kubelet')
      .map(({ version }) => version)
      .reduce((a, b) => ((minorSkew(b, a) || b.patch - a.patch) > 0 ? b : a));
    const older = parts.filter(part => text(part) !== text(newest));
    // The versions differ since the first control plane container with the newest version started.
    const since = parts
      .filter(part => text(part) === text(newest))
      .flatMap(({ started }) => started ?? [])
      .toSorted()[0];
    // No kubelet may be newer than the API server. Such a kubelet has the wrong version, not all other parts.
    const ahead = parts.filter(
      ({ version }) =>
        minorSkew(version, highest) > 0 ||
        (whole && minorSkew(version, highest) === 0 && version.patch > highest.patch),
    );
    const related = older.flatMap(({ of }) => of ?? []).slice(0, 50);
    if (older.length > 0) {
      const data = { versions: describeParts(parts, whole), behind: nameNodes(older), newest: text(newest) };
      const advice = `Install the kubelet of ${formatVersion(highest, whole)}, which the control plane has, on these Nodes: ${nameNodes(ahead)}.`;
      report('mixed', data, { since, related, repair: () => (ahead.length > 0 ? { advice } : undefined) });
    }
    if (unknown.length > 0) cannotTell(`the version of ${unknown.slice(0, 3).join(', ')} cannot be read`);

    const configMap = get(ConfigMap, kubeadm);
    if (!configMap) return;
    const config = configuredVersion(configMap.data?.['ClusterConfiguration'] ?? '');
    if (!config) return cannotTell('kubeadm-config has no valid kubernetesVersion');
    const [found, wanted] = [formatVersion(config, whole), formatVersion(server, whole)];
    const on = { kind: 'ConfigMap', ...kubeadm };
    const data = { server: wanted, config: found, version: formatVersion(server) };
    if (found !== wanted) report('kubeadmConfig', data, { since, related: [on] });
  },
});
