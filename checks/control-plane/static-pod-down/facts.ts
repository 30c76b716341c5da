import {
  type ComponentOnMachine,
  type ControlPlaneMachine,
  ControlPlaneMachines,
  type VitalComponent,
  vitalComponents,
} from 'kubefault/documents';
import { type ClusterFacts, Node } from 'kubefault/resources';
import {
  condition,
  excerpt,
  flagsOf,
  isControlPlaneNode,
  isLoopbackUrl,
  machinesInOutage,
  manifestPodOn,
  type Reader,
  unknownFlagIn,
  urlsIn,
} from 'kubefault/sdk';

interface Context extends Pick<Reader<typeof Node, typeof ControlPlaneMachines>, 'list' | 'read'> {
  readonly cannotTell: (reason: string) => void;
}

/** The machines that the API tells nothing about: all during an outage, or else those whose kubelets do not report. */
export function silentMachines(
  cluster: ClusterFacts,
  { cannotTell, list, read }: Context,
): readonly ControlPlaneMachine[] {
  const inOutage = machinesInOutage(cluster, { cannotTell, read });
  if (inOutage) return inOutage.machines;
  return list(Node)
    .filter(node => isControlPlaneNode(node) && !['True', 'False'].includes(condition(node, 'Ready')?.status ?? ''))
    .flatMap(({ metadata: { name } }) => {
      const machine = read(ControlPlaneMachines, {}).machines.find(({ node }) => node === name);
      if (machine && !machine.unread) return machine;
      cannotTell(`Node ${name} could not be read: ${machine?.unread ?? 'run kubefault on that Node'}`);
      return [];
    });
}

/** Should the component run on this machine? etcd can run on other machines, and a removed member leaves its data. */
export function isExpected(machine: ControlPlaneMachine, component: VitalComponent): boolean {
  if (component === 'kube-apiserver' || machine.etcd?.manifests?.length) return true;
  const server = manifestPodOn(machine, 'kube-apiserver');
  const usesOwnEtcd = !server || urlsIn(flagsOf(server)?.get('etcd-servers')).some(isLoopbackUrl);
  return machine.hasEtcdData === true && usesOwnEtcd;
}

/**
 * The systemd unit without which these components do not start. A kubelet ends if its container runtime is down, so the
 * runtime comes first. Containers outlive both units.
 */
export function stoppedUnit(
  machine: ControlPlaneMachine,
  absent: readonly VitalComponent[],
): { readonly unit: string; readonly state: string } | undefined {
  if (absent.length === 0) return undefined;
  const { units = {} } = machine;
  const runtimes = ['containerd', 'crio', 'docker'].filter(name => units[name]);
  const runtime = runtimes.find(name => units[name] === 'active') ?? runtimes[0];
  const ownUnits = absent.filter(component => !machine[component]?.manifests?.length);
  const unit = [...ownUnits, runtime ?? '', 'kubelet'].find(name => (units[name] ?? 'active') !== 'active');
  return unit === undefined ? undefined : { unit, state: units[unit] ?? '' };
}

/** The flags of the certificates that connections to the API server and to etcd need. */
const vitalCertificates = /^(tls-cert-file|client-ca-file|etcd-certfile|etcd-cafile|(peer-)?(cert|trusted-ca)-file)$/;

/** The expired certificates of both components, each with its date. */
export function expiredFiles(machine: ControlPlaneMachine): readonly string[] {
  const files = vitalComponents.flatMap(component => machine[component]?.files ?? []);
  const expired = files.filter(
    ({ flag = '', hostPath, expired }) => expired && hostPath && vitalCertificates.test(flag),
  );
  return [...new Set(expired.map(({ hostPath, expired }) => `${hostPath} (${expired})`))];
}

/** The flag that the log calls unknown, if a manifest still has this flag. */
export function unknownFlag({
  log,
  manifests = [],
}: ComponentOnMachine): { readonly flag: string; readonly file: string } | undefined {
  const flag = unknownFlagIn(log?.end ?? '') ?? '';
  const { file } = manifests.find(({ pod }) => pod && flagsOf(pod)?.has(flag.replaceAll('_', '-'))) ?? {};
  return file === undefined ? undefined : { flag, file };
}

interface MissingFile {
  readonly message: 'fileMissing' | 'fileNotMounted';
  readonly path: string;
  readonly hostPath: string;
  /** ` (--flag)`, or empty if no flag names the file. */
  readonly flag: string;
}

/**
 * The files that a component cannot open. The log has to name a file that is not mounted, because the image may have the
 * file. A component that runs may have read a file before the file was removed.
 */
export function missingFiles({ files = [], log, process }: ComponentOnMachine): readonly MissingFile[] {
  const missed = (log?.problems ?? []).filter(line => line.includes('no such file'));
  const missing = files.flatMap(({ path = '', hostPath, flag, exists }): MissingFile | [] => {
    const isMissed = path !== '' && missed.some(line => line.includes(`${path}:`));
    const isMissing = hostPath === undefined ? isMissed : exists === false && (isMissed || process === 'absent');
    if (!isMissing) return [];
    const names = { path: excerpt(path), hostPath: excerpt(hostPath ?? path), flag: flag ? ` (--${flag})` : '' };
    return { message: exists ? 'fileNotMounted' : 'fileMissing', ...names };
  });
  return missing.filter(({ path }, i) => missing.findIndex(other => other.path === path) === i);
}
