import { CronJob, Node, Pod } from '../resources/index.ts';
import { type Command, command, input, type Repair } from './commands.ts';
import { ifSeen } from './define-check.ts';
import { distributionOf } from './distributions.ts';
import { type Container, containerStatuses, isReady, lastingContainers, type PodController } from './pods.ts';
import type { Reader } from './reader.ts';
import { changeContainer, describe, misspelt, showJournal, showLog, workloadOf } from './repairs.ts';
import { podSpecOf } from './workloads.ts';

/** The container or init container with this name, in a Pod or in a Pod template. */
export function containerNamed(object: Pod | PodController, name: string): Container | undefined {
  const { initContainers = [], containers = [] } = podSpecOf(object) ?? {};
  return [...initContainers, ...containers].find(container => container.name === name);
}

/** Puts a sentence in front of the warning of a repair. */
export const withWarning = (warning: string, repair: Repair): Repair => ({
  ...repair,
  warning: [warning, repair.warning].filter(Boolean).join(' '),
});

/** Shows the log of the kubelet of a Pod. If the Node is not seen or belongs to a distribution, shows the events of the Pod. */
export function askKubelet(pod: Pod, { get }: Pick<Reader<typeof Node>, 'get'>): Repair {
  const node = ifSeen(() => get(Node, { name: pod.spec?.nodeName ?? '' }));
  const hasUnit = node !== undefined && distributionOf(node).name === undefined;
  return { look: hasUnit ? showJournal(node.metadata.name, 'kubelet') : describe(pod) };
}

/** Shows the log of the run that has ended last. While a container waits for its restart, that log is the current log. */
export function showLastRun(pod: Pod, container: string): Command {
  const { state, lastState } = containerStatuses(pod).find(({ name }) => name === container) ?? {};
  return showLog(pod, container, state?.running !== undefined && lastState?.terminated !== undefined);
}

/** Rewrites the words of the command and the arguments of a container. Undefined: no word changes. */
export function correctArguments(
  object: Pod | PodController,
  container: string,
  correct: (word: string) => string,
): Repair | undefined {
  const corrected = (words: readonly string[] = []): readonly string[] | undefined =>
    words.some(word => correct(word) !== word) ? words.map(correct) : undefined;
  const found = containerNamed(object, container);
  const fields = { command: corrected(found?.command), args: corrected(found?.args) };
  return fields.command || fields.args ? changeContainer(object, container, fields) : undefined;
}

/** Lets a person set an environment variable: see `changePods`. */
export const setVariable = (object: Pod | PodController, container: string, name: string): Repair =>
  changeContainer(
    object,
    container,
    { env: [{ name, value: input('VALUE') }] },
    workload => command`kubectl set env ${workload} -c ${container} ${name}=${input('VALUE')}`,
  );

/**
 * Replaces a host, or a host with its port, in the configuration of a container. The value of an environment variable is
 * masked, so a person has to supply that value. Undefined: the Pod spec does not have the address.
 */
export function correctAddress(
  object: Pod | PodController,
  container: string,
  wrong: string,
  right: string,
): Repair | undefined {
  const hasAddress = ({ addresses = [] }: { readonly name?: unknown; readonly addresses?: readonly string[] }) =>
    addresses.some(address => address === wrong || address.startsWith(`${wrong}:`));
  const { name } = containerNamed(object, container)?.env?.find(hasAddress) ?? {};
  if (name !== undefined)
    return { ...setVariable(object, container, name), advice: `In the value of ${name}, write ${right} for ${wrong}.` };
  // A short host can also be the name of a user or a part of a path.
  const start = /[.:]/.test(wrong) ? '(?<![\\w.-])' : '(?<=//|@|^(?=.*:\\d)|=(?=.*:\\d))';
  const address = new RegExp(`${start}${wrong.replace(/\W/g, '\\$&')}(?![\\w.-]|[^\\s/]*@)`, 'g');
  return correctArguments(object, container, word => word.replace(address, () => right));
}

/**
 * Lets a probe use a port that its container declares. `failures` are the messages of the failed probes. Undefined: nothing
 * shows that the port is wrong. A program may listen on ports that its container does not declare.
 */
export function correctProbePort(
  pod: Pod,
  container: string,
  probe: 'livenessProbe' | 'readinessProbe' | 'startupProbe',
  failures: readonly string[],
): Repair | undefined {
  const { ports = [], [probe]: found } = containerNamed(pod, container) ?? {};
  const action = (['httpGet', 'tcpSocket', 'grpc'] as const).find(field => found?.[field]);
  const wrong = action && found?.[action]?.port;
  if (!action || ports.some(({ name, containerPort }) => wrong === name || wrong === containerPort)) return undefined;
  const [only, second] = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  const names = ports.flatMap(({ name }) => name ?? []);
  const isAlwaysRefused = failures.length > 0 && failures.every(text => text.includes('connection refused'));
  // Another container can answer the probe, such as the proxy of a service mesh.
  const isWrong = typeof wrong === 'string' || (isAlwaysRefused && lastingContainers(pod.spec).length === 1);
  const similar = typeof wrong === 'string' ? misspelt(wrong, names) : undefined;
  const port = similar ?? (isWrong && !second ? only?.containerPort : undefined);
  if (port === undefined) return undefined;
  const warning = `Helps only if the program answers the probe on port ${port}.`;
  return withWarning(warning, changeContainer(pod, container, { [probe]: { [action]: { port } } }));
}

/** The evidence that `asInLastSuccess` reads. A check that calls the function lists this evidence under `enriches`. */
export const ofLastSuccess = [CronJob] as const;

/**
 * Gives fields of a container in a CronJob the values with which its last Pod has succeeded. A CronJob has no revisions to
 * go back to. Undefined: the Pod belongs to no CronJob, or these fields have not changed.
 */
export function asInLastSuccess(
  pod: Pod,
  container: string,
  fields: readonly ('image' | 'command' | 'args' | 'resources' | 'securityContext' | 'workingDir')[],
  { get, list }: Pick<Reader<typeof Pod | typeof CronJob>, 'get' | 'list'>,
): Repair | undefined {
  const workload = workloadOf(pod);
  const cronJob = workload.kind === 'CronJob' && !isReady(pod) ? get(CronJob, workload) : undefined;
  if (!cronJob) return undefined;
  const isOfCronJob = (other: Pod): boolean =>
    workloadOf(other).kind === 'CronJob' && workloadOf(other).name === workload.name;
  const [success] = list(Pod, { namespace: workload.namespace })
    .filter(other => other.status?.phase === 'Succeeded' && isOfCronJob(other))
    .toSorted((a, b) => (b.metadata.creationTimestamp ?? '').localeCompare(a.metadata.creationTimestamp ?? ''));
  const [good, bad, wanted] = [success, pod, cronJob].map(object => object && containerNamed(object, container));
  if (!good || !bad || !wanted) return undefined;
  const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
  // If the template differs from the failed Pod, somebody has changed the template again.
  const changed = fields.filter(field => !isSame(good[field], bad[field]) && isSame(wanted[field], bad[field]));
  if (changed.length === 0) return undefined;
  const values = Object.fromEntries(changed.map(field => [field, patchBetween(bad[field], good[field])]));
  const advice = `Pod ${success?.metadata.name} has succeeded with the earlier ${changed.join(' and ')}.`;
  return { ...changeContainer(pod, container, values), advice };
}

/** A patch merges maps, so the patch has to remove the fields that only `from` has. */
function patchBetween(from: any, to: any): unknown {
  const isMap = (value: unknown): boolean => typeof value === 'object' && value !== null && !Array.isArray(value);
  if (!isMap(from) || !isMap(to)) return to ?? null;
  return Object.fromEntries(Object.keys({ ...from, ...to }).map(key => [key, patchBetween(from[key], to[key])]));
}
