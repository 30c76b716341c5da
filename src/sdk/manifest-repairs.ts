import type { VitalComponent } from '../documents/control-plane-machines.ts';
import type { PodLog } from '../documents/pod-log.ts';
import type { Pod } from '../resources/pod.ts';
import { type Command, command, onNode, type Repair } from './commands.ts';
import { componentOf, flagsOf } from './control-plane.ts';
import { ifSeen } from './define-check.ts';
import { flagMeant, unknownFlagIn } from './flag-names.ts';
import { containerStatuses } from './pods.ts';
import type { Reader } from './reader.ts';
import { describe, editFile, literal, showLog } from './repairs.ts';
import { lastLogLines } from './restarts.ts';

/** The file on a Node from which a component of the control plane starts. */
export interface StaticPodFile {
  readonly component: string;
  readonly node: string;
  readonly file: string;
  readonly pod: Pod;
}

/** The manifest of a mirror Pod. Undefined: the Pod is of OpenShift, kOps, Talos or RKE2, which write manifests themselves. */
export function manifestOf(pod: Pod): StaticPodFile | undefined {
  const [component, node] = [componentOf(pod), pod.spec?.nodeName];
  const isGenerated =
    pod.metadata.namespace !== 'kube-system' ||
    pod.metadata.labels?.['k8s-app'] !== undefined ||
    pod.spec?.containers?.some(({ image = '' }) => /rancher\/|siderolabs\//.test(image));
  if (!component || !node || isGenerated) return undefined;
  return { component, node, file: `/etc/kubernetes/manifests/${component}.yaml`, pod };
}

const wordsOf = ({ spec }: Pod): readonly string[] =>
  (spec?.containers ?? []).flatMap(({ command = [], args = [] }) => [...command, ...args]);

/** Text that means the same in YAML and in a replacement of sed. */
const isPlain = (text: string): boolean => /^[\w./:,=@*[\]-]+$/.test(text) && !text.endsWith(':');

/** The script of sed that changes one flag. Undefined: the flag is repeated, or is not a list item of its own. */
function scriptFor({ component, pod }: StaticPodFile, name: string, value: string | null): string | undefined {
  const words = wordsOf(pod);
  const [word, ...repeated] = words.filter(text => text.startsWith(`--${name}=`));
  if (!/^[\w-]+$/.test(name) || (value !== null && !isPlain(value))) return undefined;
  if (value === null) {
    if (word) return String.raw`/^ *- .\?--${name}=/d`;
    const index = words.indexOf(`--${name}`);
    return index >= 0 && (words[index + 1] ?? '-').startsWith('-') ? `/^ *- --${name}$/d` : undefined;
  }
  if (word) return repeated.length === 0 ? `s|${literal(word)}|--${name}=${value}|` : undefined;
  const canAdd = words[0] === component && !flagsOf(pod)?.has(name);
  return canAdd ? String.raw`s|^\( *\)- ${component}$|&\n\1- --${name}=${value}|` : undefined;
}

function edit({ component, node, file }: StaticPodFile, script: string, warning?: string): Repair {
  const restarts = `Restarts ${component} on this Node.`;
  return { fix: editFile(node, file, script), warning: warning ? `${warning} ${restarts}` : restarts };
}

/** Sets flags in a manifest. `null` removes a flag. The repair is empty if a line of sed cannot make the change safely. */
export function changeFlags(
  manifest: StaticPodFile | undefined,
  flags: Readonly<Record<string, string | null>>,
  warning?: string,
): Repair {
  const present = manifest && flagsOf(manifest.pod);
  const changes = Object.entries(flags).filter(([name, value]) => present?.get(name) !== value);
  const scripts = changes.map(([name, value]) => manifest && scriptFor(manifest, name, value));
  return manifest && scripts.length > 0 && scripts.every(Boolean) ? edit(manifest, scripts.join('; '), warning) : {};
}

/** Corrects the flag that a component refuses in this line of its log. Empty: the line names no such flag. */
export function correctRefusedFlag(manifest: StaticPodFile, line: string): Repair {
  const flags = flagsOf(manifest.pod);
  const unknown = unknownFlagIn(line);
  if (unknown !== undefined) {
    const meant = flagMeant(manifest.component, unknown);
    const [word, ...others] = wordsOf(manifest.pod).filter(text => text.includes(`--${unknown}`));
    if (meant && word && others.length === 0) return edit(manifest, `s|--${literal(unknown)}|--${meant}|`);
    const warning = `Removes --${unknown}. If the flag is misspelt, correct its name instead.`;
    return changeFlags(manifest, { [unknown]: null }, warning);
  }
  // The default of a time is safe. The default of another flag can turn a protection off.
  const named = /invalid|should be|must be/.test(line)
    ? line.matchAll(/-([a-z][\w-]*-(?:timeout|interval|period))\b(?!-)/g)
    : [];
  const times = [...named].flatMap(([, name = '']) => (flags?.has(name) ? name : []));
  const warning = `The default of --${times.join(' and --')} applies again.`;
  return changeFlags(manifest, Object.fromEntries(times.map(name => [name, null])), warning);
}

/** Shows why a Pod of the control plane fails, and corrects a flag that its log refuses. */
export function repairComponent(pod: Pod, reader: Pick<Reader<never, typeof PodLog>, 'read'>): Repair {
  const {
    name,
    restartCount = 0,
    state,
  } = containerStatuses(pod).find(status => !status.ready || status.restartCount) ?? {};
  if (name === undefined || (restartCount === 0 && state?.waiting)) return { look: describe(pod) };
  const look = showLog(pod, name, restartCount > 0 && state?.running !== undefined);
  const manifest = manifestOf(pod);
  const lines = ifSeen(() => [...lastLogLines(pod, reader)], []);
  const repairs = manifest ? lines.map(line => correctRefusedFlag(manifest, line)) : [];
  return { ...repairs.findLast(({ fix }) => fix), look };
}

/** Shows the end of the logs of all static Pods of a component. `previous`: of their runs before the last restart. */
export const showComponentLogs = (component: string, previous = false): Command =>
  command`kubectl logs -n kube-system -l component=${component} --tail=30 --prefix --ignore-errors ${previous && command`--previous`}`;

/** Shows the end of the log files of etcd or of the API server on a Node. The command needs no API server. */
export const showLogFiles = (node: string, component: VitalComponent): Command =>
  onNode(
    node,
    component === 'etcd'
      ? command`tail -n 20 /var/log/pods/kube-system_etcd-*/*/*.log`
      : command`tail -n 20 /var/log/pods/kube-system_kube-apiserver-*/*/*.log`,
  );
