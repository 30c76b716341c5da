import type { ControlPlaneMachine, VitalComponent } from 'kubefault/documents';
import {
  changeFlags,
  command,
  correctRefusedFlag,
  inOrder,
  kubeadmFile,
  misspelt,
  onNode,
  type Repair,
  renewCertificates,
  restartUnit,
  showJournal,
  showLogFiles,
} from 'kubefault/sdk';

/** Builds the repair of one component. `path` is its manifest, or the file that the finding names. */
export type OfComponent = (machine: ControlPlaneMachine, component: VitalComponent, path: string) => Repair;

export const startContainer = ({ node, stopped }: ControlPlaneMachine): Repair => ({
  fix: command`docker ${stopped === 'paused' ? 'unpause' : 'start'} ${node}`,
  warning: 'If kind uses podman or nerdctl, name that program instead of docker.',
});

/** A unit that ends after each start needs more than another start. */
export const startUnit = (
  node: string,
  { unit, state }: { readonly unit: string; readonly state: string },
): Repair => ({
  fix: state === 'inactive' ? restartUnit(node, unit) : undefined,
  look: showJournal(node, unit),
});

export const resume: OfComponent = ({ node }, component) => ({
  fix: onNode(node, command`pkill -CONT -x ${component}`),
});

export const showKubelet: OfComponent = ({ node }) => ({ look: showJournal(node, 'kubelet') });

export const showFile: OfComponent = ({ node }, _, file) => ({ look: onNode(node, command`cat -n ${file}`) });

export const findManifest: OfComponent = ({ node }, component) => ({
  look: onNode(node, command`find /etc /root /home /tmp /var/tmp -name ${`${component}.yaml*`}`),
});

/**
 * The kubelet notices within 20 seconds that the manifests are gone, and stops their Pods. `expired` begins with the paths.
 * https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal
 */
export function renewAndRestart(node: string, folder: string, expired: readonly string[]): Repair {
  if (!expired.every(file => file.startsWith('/etc/kubernetes/pki/') && !/\bca\.crt /.test(file))) return {};
  const restart = command`mv -T ${folder} ${folder}.off && sleep 30 && mv -T ${folder}.off ${folder}`;
  return {
    fix: inOrder(renewCertificates(node, 'all'), restart),
    warning:
      'Restarts all static Pods of this Node, so do not interrupt the command. If your kubeconfig is a copy of admin.conf, copy that file again.',
  };
}

/** Corrects the flag with which the component has ended. If `file` is a copy beside the manifest, the copy has to go. */
export function correctFlag(machine: ControlPlaneMachine, component: VitalComponent, file: string): Repair {
  const { node } = machine;
  const { manifests = [], log } = machine[component] ?? {};
  const pod = manifests.find(manifest => manifest.file === file)?.pod;
  const repair = pod ? correctRefusedFlag({ component, node, file, pod }, log?.end ?? '') : {};
  if (!repair.fix) return { look: showLogFiles(node, component) };
  const isCopy = manifests.some(other => other.pod && other.file && other.file !== file && file.startsWith(other.file));
  return isCopy ? { fix: onNode(node, command`mv --backup=numbered ${file} /root/`) } : repair;
}

/** Corrects the flags whose path is a misspelling of the path of kubeadm. */
export function correctPath(machine: ControlPlaneMachine, component: VitalComponent, wrong: string): Repair {
  const { node } = machine;
  const { manifests = [], files = [] } = machine[component] ?? {};
  const { file, pod } = manifests.find(manifest => manifest.pod) ?? {};
  const flags = files.flatMap(({ flag = '', path }) => {
    const usual = kubeadmFile(component, flag);
    return path === wrong && usual && misspelt(wrong, [usual]) ? [[flag, usual] as const] : [];
  });
  const repair = file && pod ? changeFlags({ component, node, file, pod }, Object.fromEntries(flags)) : {};
  return repair.fix ? repair : { look: showLogFiles(node, component) };
}
