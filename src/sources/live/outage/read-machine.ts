import {
  type ComponentFile,
  type ComponentLog,
  type ComponentOnMachine,
  type ControlPlaneMachine,
  type StaticPodManifest,
  type VitalComponent,
  vitalComponents,
} from '../../../documents/control-plane-machines.ts';
import { linesOfMachine } from '../../../documents/node-machine.ts';
import { reasonOf } from '../../../errors.ts';
import { Malformed } from '../../../resources/malformed.ts';
import { parseCertificates } from '../../../resources/pem-certificates.ts';
import { filesInFlags } from '../../../sdk/control-plane.ts';
import { hostPathOf } from '../../../sdk/references.ts';
import { type ContainerLogLine, endOf, parseLine, parseLog, problemsBefore, quoted } from './container-log.ts';
import type { Machine } from './find-machines.ts';
import { parseManifest } from './static-pod-manifest.ts';

/** A script that prints sections. A section is a line with its name, then its lines with a space before each. */
const scriptOf = (body: string): string => `
[ "$(id -u)" = 0 ] || { echo 'only root can read the manifests and logs; run kubefault with sudo' >&2; exit 1; }
exec 2>/dev/null
section() { printf '\\n%s\\n' "$1"; sed 's/^/ /'; }
echo "machine $(uname -n)"
${body}
printf '\\nend\\n'`;

/** Only reads. The kubelet ignores manifests whose names begin with a dot, and so does `*`. */
const stateScript = scriptOf(`
folder=$(sed -n 's/^staticPodPath: *\\([^ #]*\\).*/\\1/p' /var/lib/kubelet/config.yaml | tr -d "\\"'")
folder=\${folder:-/etc/kubernetes/manifests}
echo "$folder" | section folder
stat -c %Z "$folder" | section changed
date +%s | section now
cat /proc/[0-9]*/stat | grep -E '^[0-9]+ \\((etcd|kube-apiserver|kubelet)\\) ' | section processes
systemctl show -p Id,LoadState,ActiveState kubelet containerd crio docker etcd kube-apiserver | section units
ls -d /var/lib/etcd/member | section etcdData
for file in "\${folder%/}"/*; do
  [ ! -f "$file" ] || head -c 200000 "$file" | section "manifest $(stat -L -c %Z "$file") $file"
done
for name in ${vitalComponents.join(' ')}; do
  for file in $(ls -t /var/log/pods/kube-system_$name-*/$name/*.log | head -n 2); do
    tail -c 300000 "$file" | section "log $name $(head -n 1 "$file" | cut -d ' ' -f 1) $file"
  done
done
journalctl -u kubelet --since '-6 minutes' -o short-unix --no-pager |
  grep -E 'manifest file|Error syncing pod|MountVolume|command failed' | grep -v CrashLoopBackOff | tail -n 200 | section kubelet`);

/** Says which of the files in its arguments exist. Of their content, only certificates are printed. */
const filesScript = scriptOf(`
for file; do
  [ -e "$file" ] || continue
  { [ ! -f "$file" ] || sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$file"; } | section "$file"
done`);

type Sections = ReadonlyMap<string, readonly string[]>;

function sectionsOf(output: string): Sections {
  const sections = new Map<string, string[]>();
  let lines: string[] = [];
  for (const line of linesOfMachine(output).lines)
    if (line.startsWith(' ')) lines.push(line.slice(1));
    else if (line !== '') {
      lines = [];
      sections.set(line, lines);
    }
  return sections;
}

/** What the first script has printed. Times are milliseconds since the epoch, by the clock of the machine. */
interface MachineState {
  readonly sections: Sections;
  readonly now: number;
  /** The last change of the folder of static Pods. */
  readonly folderChanged: number;
  /** The state of each process as a letter, by name: `T` is stopped by a signal, `Z` has ended. */
  readonly processes: ReadonlyMap<string, string>;
  readonly manifests: readonly { component: VitalComponent; manifest: StaticPodManifest; changed: number }[];
  readonly kubeletLog: readonly Pick<ContainerLogLine, 'time' | 'text'>[];
}

/** Reads the state of etcd and of the API server from the machine of a Node. */
export async function readMachine(machine: Machine): Promise<ControlPlaneMachine> {
  const { node, stopped } = machine;
  if (stopped) return { node, stopped };
  try {
    const state = stateOf(sectionsOf(await machine.run(stateScript)));
    const { sections, now, processes, manifests, folderChanged, kubeletLog } = state;
    const units = unitsOf(sections.get('units') ?? []);
    // In a container that only mounts the folders of the Node, every component would seem to have ended.
    if (!units['kubelet'] && processes.size === 0) throw new Malformed('the processes of the Node are not visible');
    const components = await Promise.all(
      vitalComponents.map(async name => [name, await readComponent(name, state, machine)] as const),
    );
    const failure = kubeletLog.findLast(({ time, text }) => time > now - 60_000 && text.includes('command failed'));
    return {
      node,
      units,
      ...(failure && { kubeletFailure: quoted(errorIn(failure.text)) }),
      folder: sections.get('folder')?.[0] ?? '',
      changed: new Date(Math.max(folderChanged, ...manifests.map(({ changed }) => changed))).toISOString(),
      hasEtcdData: Boolean(sections.get('etcdData')?.length),
      ...Object.fromEntries(components),
    };
  } catch (error) {
    const { stderr, killed, cmd } = error as { stderr?: string; killed?: boolean; cmd?: string };
    if (cmd === undefined && !(error instanceof Malformed)) throw error;
    const [reason = ''] = (stderr?.trim() || (killed ? 'timed out' : reasonOf(error))).split('\n');
    return { node, unread: quoted(reason) };
  }
}

function stateOf(sections: Sections): MachineState {
  const timeIn = (name: string): number => Number(sections.get(name)?.[0] ?? 0) * 1000;
  const processes = (sections.get('processes') ?? []).flatMap(line => {
    const [, name = '', letter = 'Z'] = /\((.*)\) (\S)/.exec(line) ?? [];
    return letter === 'Z' ? [] : [[name, letter] as const];
  });
  const manifests = [...sections].flatMap(([name, lines]) => {
    const [, changed, file] = /^manifest (\d+) (.*)$/.exec(name) ?? [];
    const parsed = file === undefined ? undefined : parseManifest(file, lines.join('\n'));
    return parsed ? { ...parsed, changed: Number(changed) * 1000 } : [];
  });
  const kubeletLog = (sections.get('kubelet') ?? []).flatMap(line => {
    const [, time, text] = /^([\d.]+) \S+ \S+ (.*)$/.exec(line) ?? [];
    return text === undefined ? [] : { time: Number(time) * 1000, text: parseLine(text).text };
  });
  const [now, folderChanged] = [timeIn('now'), timeIn('changed')];
  return { sections, now, folderChanged, processes: new Map(processes), manifests, kubeletLog };
}

/** Parses `systemctl show`, which prints an empty line between two units. */
const unitsOf = (lines: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    lines
      .join('\n')
      .split('\n\n')
      .filter(unit => /^LoadState=(loaded|masked)$/m.test(unit))
      .map(unit => [/^Id=(.*)\.service$/m.exec(unit)?.[1] ?? '', /^ActiveState=(.*)$/m.exec(unit)?.[1] ?? '']),
  );

async function readComponent(name: VitalComponent, state: MachineState, machine: Machine): Promise<ComponentOnMachine> {
  const own = state.manifests.filter(({ component }) => component === name);
  const manifests = own.map(({ manifest }) => manifest);
  const changed = Math.max(0, ...own.map(manifest => manifest.changed));
  const { process, log } = lastRunOf(name, state, changed);
  const subjects = [`pod="kube-system/${name}-`, `pod "${name}-`, ...manifests.map(({ file }) => `${file}:`)];
  const refusal = state.kubeletLog.findLast(
    ({ time, text }) => time > changed + 1000 && subjects.some(subject => text.includes(subject)),
  );
  return {
    process,
    manifests,
    files: await readFiles(manifests, log, state.now, machine),
    ...(log && { log }),
    ...(refusal && { kubeletError: quoted(errorIn(refusal.text)) }),
  };
}

/** The field `err` in a line of the kubelet. Each cause quotes the next cause, so the escapes of quotes are removed. */
const errorIn = (line: string): string =>
  (/ err="((?:[^"\\]|\\.)*)"/.exec(line)?.[1] ?? line)
    .replace(/\\+"/g, '"')
    .replace(/^failed to "\w+" for "\S+" with /, '');

/** A component that fails can run for this many milliseconds. Until then, its previous log still counts. */
const timeToFail = 60_000;

/** The process of a component, and what its newest logs say. `changed` is the last change of its manifest. */
function lastRunOf(
  name: VitalComponent,
  { sections, processes, now }: MachineState,
  changed: number,
): { readonly process: NonNullable<ComponentOnMachine['process']>; readonly log: ComponentLog | undefined } {
  const [newest, previous] = [...sections]
    .filter(([title]) => title.startsWith(`log ${name} `))
    .map(([title, lines]) => ({ began: Date.parse(title.split(' ')[2] ?? ''), lines: parseLog(lines) }))
    .filter(({ lines }) => lines.length > 0)
    // A container that shuts down can write later than its successor.
    .toSorted((a, b) => b.began - a.began);
  const letter = processes.get(name);
  const isShuttingDown = newest?.lines.some(({ text }) => text.startsWith('Stopped listening on ')) ?? false;
  const process = letter === undefined || isShuttingDown ? 'absent' : letter === 'T' ? 'frozen' : 'running';
  if (!newest) return { process, log: undefined };
  const isRetry = process === 'running' && previous && previous.began >= changed && now - newest.began < timeToFail;
  const isOutdated = newest.began < changed;
  // The change of the manifest may have repaired the problems of a container that has ended.
  const problems =
    isOutdated && process === 'absent'
      ? []
      : [
          ...(isRetry ? problemsBefore(previous.lines) : []),
          ...problemsBefore(newest.lines, process === 'absent' ? undefined : now),
        ];
  return { process, log: { problems, ...endOf(newest.lines), ...(isOutdated && { isOutdated }) } };
}

/** Looks on the Node for the files that the flags of a component name, and for files that its log misses. */
async function readFiles(
  manifests: readonly StaticPodManifest[],
  log: ComponentLog | undefined,
  now: number,
  machine: Machine,
): Promise<readonly ComponentFile[]> {
  const { spec } = manifests.find(({ pod }) => pod)?.pod ?? {};
  const [container] = spec?.containers ?? [];
  if (!spec || !container) return [];
  const ofFlags = filesInFlags(container);
  const missed = (log?.problems ?? []).flatMap(
    line => /(?:open|stat) (\/[^\s:"]*): no such file/.exec(line)?.[1] ?? [],
  );
  const others = [...new Set(missed)].filter(path => !ofFlags.some(file => file.path === path));
  const files = [...ofFlags, ...others.map(path => ({ path }))].map(file => {
    const hostPath = hostPathOf(spec, container, file.path);
    return { ...file, ...(hostPath && { hostPath }) };
  });
  const paths = files.map(({ hostPath, path }) => hostPath ?? path);
  const found = sectionsOf(await machine.run(filesScript, paths));
  return files.map(file => {
    const lines = found.get(file.hostPath ?? file.path);
    const expired = expiryOf(lines?.join('\n') ?? '', now);
    return { ...file, exists: lines !== undefined, ...(expired && { expired }) };
  });
}

/** When a file of certificates became useless. In a chain, the first certificate counts. In a bundle of CAs, the latest. */
function expiryOf(pem: string, now: number): string | undefined {
  const { certificates } = parseCertificates(pem);
  const deciding = certificates[0]?.ca ? certificates : certificates.slice(0, 1);
  const end = Math.max(...deciding.map(({ validTo }) => Date.parse(validTo)));
  return Number.isFinite(end) && end < now ? `${new Date(end).toISOString().slice(0, 19)}Z` : undefined;
}
