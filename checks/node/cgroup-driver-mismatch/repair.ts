import type { NodeSettings } from 'kubefault/documents';
import type { Node } from 'kubefault/resources';
import {
  command,
  inOrder,
  kubeletSetting,
  onNode,
  type Repair,
  replaceInFile,
  restartUnit,
  setKubeletField,
  unitOfKubelet,
} from 'kubefault/sdk';

const file = '/etc/containerd/config.toml';
const warning = 'Drain the Node first: running Pods can fail after a change of the cgroup driver.';

/** Changes the program that uses cgroupfs. With systemd, a second manager of cgroups makes a Node unstable. */
export function useSystemd(node: Node, settings: NodeSettings): Repair {
  const { name } = node.metadata;
  if (unitOfKubelet(node) !== 'kubelet') return {};
  if (kubeletSetting(settings, 'cgroupDriver') !== 'systemd') {
    const hasFlag = `${settings.kubeletFlags} ${settings.kubeletArguments}`.includes('--cgroup-driver');
    if (hasFlag) return { advice: 'Drain the Node. Set the flag --cgroup-driver=systemd, and restart the kubelet.' };
    return { fix: setKubeletField(name, 'cgroupDriver', 'systemd'), warning };
  }
  const fix = inOrder(
    // containerd also reports its defaults, which are not in the file.
    onNode(name, command`grep SystemdCgroup ${file}`),
    replaceInFile(name, file, 'SystemdCgroup = false', 'SystemdCgroup = true'),
    restartUnit(name, 'containerd'),
  );
  return { fix, warning: `${warning} If the file lacks SystemdCgroup, add the field to the options of runc instead.` };
}
