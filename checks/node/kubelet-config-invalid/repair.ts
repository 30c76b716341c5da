import type { Node } from 'kubefault/resources';
import {
  type Command,
  editFile,
  flagMeant,
  groupBy,
  inOrder,
  literal,
  type Repair,
  restartUnit,
  showKubeletJournal,
  unknownFlagIn,
} from 'kubefault/sdk';

/** Repairs a kubelet that has ended with this line. `gone`: its flags that the installed version no longer has. */
export function afterRefusal(node: Node, variables: string, line: string, gone: readonly string[]): Repair {
  const look = showKubeletJournal(node);
  if (!/unknown flag|kubelet flag/.test(line)) return { look };
  const advice =
    'Correct the flag, then restart the kubelet. Flags are in /var/lib/kubelet/kubeadm-flags.env, /etc/default/kubelet, /etc/sysconfig/kubelet or the systemd unit.';
  const flag = unknownFlagIn(line);
  const repair = flag === undefined ? {} : correctFlag(node, variables, flag, gone);
  return repair.fix ? repair : { look, advice };
}

function correctFlag(node: Node, variables: string, flag: string, gone: readonly string[]): Repair {
  if (gone.includes(flag)) return removeFlags(node, variables, gone);
  const meant = flagMeant('kubelet', flag);
  if (meant) return { fix: editFlags(node, variables, [flag], text => text.replace(flag, meant)) };
  const warning = `Removes --${flag}. If the flag is misspelt, correct its name instead.`;
  return { ...removeFlags(node, variables, [flag]), warning };
}

/** Removes flags with their values, and restarts the kubelet. */
export const removeFlags = (node: Node, variables: string, flags: readonly string[]): Repair => ({
  fix: editFlags(node, variables, flags, () => ''),
});

/** `variables` has lines such as `KUBELET_EXTRA_ARGS="--flag=value"`. Undefined: the place of a flag is not certain. */
function editFlags(
  node: Node,
  variables: string,
  flags: readonly string[],
  change: (text: string) => string,
): Command | undefined {
  const { name } = node.metadata;
  const edits = variables.split('\n').flatMap(line => {
    const file = fileOf(line, node);
    return [...line.matchAll(/--([\w.-]+)(?:=[^\s"']*| +[^\s"'-][^\s"']*)?/g)]
      .filter(([text, flag = '']) => file && flags.includes(flag) && line.split(text).length === 2)
      .map(([text, flag]) => ({ file, flag, script: `s|${literal(text)}|${literal(change(text))}|` }));
  });
  if (!flags.every(flag => edits.some(edit => edit.flag === flag))) return undefined;
  const [first, ...others] = [...groupBy(edits, ({ file }) => file)].map(([file = '', ofFile]) =>
    editFile(name, file, ofFile.map(({ script }) => script).join('; ')),
  );
  return first && inOrder(first, ...others, restartUnit(name, 'kubelet'));
}

/**
 * The file that sets a variable.
 * https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/#the-kubelet-drop-in-file-for-systemd
 */
function fileOf(line: string, { status }: Node): string | undefined {
  if (line.startsWith('KUBELET_KUBEADM_ARGS=')) return '/var/lib/kubelet/kubeadm-flags.env';
  const system = status?.nodeInfo?.osImage ?? '';
  if (/Debian|Ubuntu/.test(system)) return '/etc/default/kubelet';
  return /Red Hat|CentOS|Rocky|Alma|Fedora|Oracle|SUSE|Amazon/.test(system) ? '/etc/sysconfig/kubelet' : undefined;
}
