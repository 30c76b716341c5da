import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, isUnready, kubeletSetting, minorVersion, settingsOfMachine } from 'kubefault/sdk';
import { useSystemd } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every kubelet uses the same cgroup driver as its container runtime',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/production-environment/container-runtimes/#cgroup-drivers',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    different: 'has a kubelet with cgroup driver {kubelet}, but its container runtime uses {runtime}',
    stopped: {
      text: 'is NotReady: its kubelet uses cgroup driver {kubelet}, but its container runtime uses {runtime}',
      severity: 'high',
    },
  },
  repair:
    'Drain Node {object.name}. Give the kubelet (cgroupDriver) and containerd (SystemdCgroup) the same driver, and restart both. On a machine with systemd, choose systemd.',

  examine(node, { cannotTell, derive, read, report, skip }) {
    const { containerRuntimeVersion = '', kubeletVersion } = node.status?.nodeInfo ?? {};
    if (!containerRuntimeVersion) return cannotTell('does not report its containerRuntimeVersion');
    const [, major] = /^containerd:\/\/v?(\d+)\./.exec(containerRuntimeVersion) ?? [];
    if (!major) return skip('does not use containerd');
    // https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/configure-cgroup-driver/
    if (Number(major) >= 2 && (minorVersion(kubeletVersion) ?? 0) >= 31)
      return skip('has a kubelet that gets its cgroup driver from the container runtime');
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { runtimeCgroups } = settings;
    const kubelet = kubeletSetting(settings, 'cgroupDriver');
    if (!kubelet || !runtimeCgroups) return skip('does not configure its kubelet and containerd in the usual places');
    const runtime = /SystemdCgroup\s*=\s*true/.test(runtimeCgroups) ? 'systemd' : 'cgroupfs';
    if (kubelet !== runtime)
      report(
        isUnready(node) ? 'stopped' : 'different',
        { kubelet, runtime },
        { repair: () => useSystemd(node, settings) },
      );
  },
});
