import type { DaemonSet, Pod } from '../resources/index.ts';
import type { Ref } from '../resources/resource.ts';
import { argument, type Command, command, type Input, type Repair } from './commands.ts';
import { inOrder, literal, showLog, workloadOf } from './repairs.ts';

/** Writes text as it stands in a string of `kubectl get -o json`. */
const inJson = (text: string): string =>
  JSON.stringify(text)
    .slice(1, -1)
    .replace(/[<>&]/g, sign => `\\u00${sign.charCodeAt(0).toString(16)}`);

/** Replaces the first occurrence of a text in each file of a ConfigMap. All other text stays as the cluster has it. */
export function replaceInConfigMap(configMap: Ref, from: string, ...to: readonly (string | Input)[]): Command {
  const replacement = to.map(part => (typeof part === 'string' ? inJson(part).replace(/[\\|]/g, '\\$&') : part));
  const script = argument(`s|${literal(inJson(from))}|`, ...replacement, '|');
  return command`kubectl get ${configMap} -o json | sed ${script} | kubectl replace -f -`;
}

/** Replaces text in ConfigMap kube-system/coredns, and restarts the workload of this Pod of CoreDNS. */
export function changeCorefile(pod: Pod, from: string, ...to: readonly (string | Input)[]): Repair {
  const change = replaceInConfigMap({ kind: 'ConfigMap', namespace: 'kube-system', name: 'coredns' }, from, ...to);
  const workload = workloadOf(pod);
  if (!['Deployment', 'DaemonSet'].includes(workload.kind)) return { fix: change };
  return { fix: inOrder(change, command`kubectl rollout restart ${workload}`), warning: 'Replaces the CoreDNS Pods.' };
}

/** The line of a Corefile that forwards all external names: `forward . 10.0.0.2`. Undefined: not exactly one line does. */
export function forwardLineIn(corefile: string): { readonly text: string; readonly servers: string[] } | undefined {
  const [line, ...others] = corefile.matchAll(/\bforward[ \t]+\.((?:[ \t]+[^\s{}#]+)+)/g);
  return line && others.length === 0 ? { text: line[0], servers: (line[1] ?? '').trim().split(/\s+/) } : undefined;
}

/**
 * Runs a command that changes kube-proxy or its ConfigMap, and lets all Pods start with the change. The rules on the Nodes
 * stay while kube-proxy restarts.
 */
export function changeProxy(set: DaemonSet, change: Command): Repair {
  const warning = 'Replaces the kube-proxy Pods.';
  const labels = Object.entries(set.spec?.selector?.matchLabels ?? {}).map(label => label.join('='));
  if (set.spec?.updateStrategy?.type === 'OnDelete' && labels.length > 0)
    return { fix: inOrder(change, command`kubectl delete pod -n kube-system -l ${labels.join(',')}`), warning };
  const changesTemplate = change.object?.kind === 'DaemonSet';
  return { fix: changesTemplate ? change : inOrder(change, command`kubectl rollout restart ${set}`), warning };
}

/** The line of a YAML file that sets a field such as `ipvs.syncPeriod`. Undefined: no line or several lines are alike. */
export function lineOfField(
  file: string,
  field: string,
): { readonly text: string; readonly start: string } | undefined {
  const path = field.split('.');
  const name = literal(path.at(-1) ?? '');
  const lines = [...file.matchAll(new RegExp(`^(${path.length > 1 ? ' +' : ''}${name}: +)\\S.*$`, 'gm'))];
  const [text, start] = (lines.length === 1 && lines[0]) || [];
  return text && start && file.split(text).length === 2 ? { text, start } : undefined;
}

/** Replaces the kube-proxy of one Node. The new Pod writes all rules again. A static Pod gets no command. */
export function restartProxyPod(pod: Pod): Repair {
  const look = showLog(pod, pod.spec?.containers?.[0]?.name ?? 'kube-proxy');
  if (workloadOf(pod).kind !== 'DaemonSet') return { look };
  return { fix: command`kubectl delete ${pod}`, warning: 'Replaces the kube-proxy Pod of this Node.', look };
}
