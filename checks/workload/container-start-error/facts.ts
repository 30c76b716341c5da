import { Node, type Pod } from 'kubefault/resources';
import { type ContainerStatus, containerStatuses, excerpt, type Reader } from 'kubefault/sdk';

/** The first matching row wins. So the row for a missing command comes before the row for any missing file. */
const problems: readonly (readonly [RegExp, string])[] = [
  [/exec format error/i, 'its image is for another CPU architecture (exec format error)'],
  [/non-numeric user/i, 'runAsNonRoot is set, and its image has a non-numeric user'],
  [/runAsNonRoot|will run as root|must not run as root/i, 'runAsNonRoot is set, and its image runs as root'],
  [/unable to find (?:user|group)|no matching entries in (?:passwd|group)/i, 'its user is not found in its image'],
  [/OOM-killed|memory limit too low|cannot allocate memory/i, 'its memory limit is too low to start it'],
  [
    /executable file not found|exec: .*no such file or directory|exec .*: no such file/i,
    'its command is not found in its image',
  ],
  [/exec.*permission denied/i, 'its command is not executable'],
  [/error mounting|not a directory|read-only file system/i, 'a volume mount does not fit the file system of its image'],
  [/no such file or directory/i, 'a required file or directory does not exist'],
  [/is reserved for|already in use/i, 'its name is still reserved for an earlier container'],
  [/context deadline exceeded|timed? ?out/i, 'the container runtime timed out'],
];

/** Meanings of the exit codes of shells. They count if the message of the runtime matches no row. */
const codes: Readonly<Record<number, string>> = {
  126: 'its command is not executable',
  127: 'its command is not found in its image',
};

/**
 * Describes why a container did not start. The message of the runtime is not quoted, because it contains the
 * command. If nothing else is known, `otherwise` is shown.
 */
const problemOfStart = (message: string, otherwise: string, exitCode = 0): string =>
  problems.find(([pattern]) => pattern.test(message))?.[1] ??
  codes[exitCode] ??
  `the kubelet reports only ${otherwise}`;

/** Why a container does not start. `message` is an id of the messages of the check. */
interface StartError {
  readonly message: 'notCreated' | 'notStarted';
  readonly problem: string;
}

const notCreated = new Set(['CreateContainerError', 'CreateContainerConfigError', 'PreCreateHookError']);
const notStarted = new Set(['RunContainerError', 'PreStartHookError']);
/** Reasons for a container that never ran. containerd and CRI-O report StartError, Docker ContainerCannotRun. */
const neverRan = new Set(['StartError', 'ContainerCannotRun']);
/** Exit codes of shells: the command is not executable (126) or not found (127). */
const shellCodes = new Set([126, 127]);

/** Matches messages of the kubelet about a missing ConfigMap or Secret, or about a missing key. */
const referenceBroken =
  /(?:configmap|secret) "[^"]*" not found|couldn't find key .* in (?:ConfigMap|Secret) |non-existent (?:config|secret) key/i;

/**
 * Could the container not be created, or not be started? Undefined: there is no such error.
 * - `config`: a ConfigMap or Secret is missing, which other checks report.
 * - `unknown`: the last termination of the container is not reported.
 *
 * The kubelet retries, so the error alternates with CrashLoopBackOff. The last termination then shows the cause.
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-states
 */
export function startErrorOf({ state, lastState }: ContainerStatus): StartError | 'config' | 'unknown' | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {};
  if (reason === 'CreateContainerConfigError' && referenceBroken.test(message)) return 'config';
  if (notCreated.has(reason)) return { message: 'notCreated', problem: problemOfStart(message, reason) };
  if (notStarted.has(reason)) return { message: 'notStarted', problem: problemOfStart(message, reason) };
  if (state?.running || (state?.waiting && reason !== 'CrashLoopBackOff')) return undefined;
  const last = state?.terminated ?? lastState?.terminated;
  if (!last) return state?.waiting ? 'unknown' : undefined;
  const { exitCode, reason: lastReason = '' } = last;
  if (exitCode === undefined && !neverRan.has(lastReason)) return 'unknown';
  const isStart = neverRan.has(lastReason) || (shellCodes.has(exitCode ?? 0) ? !hasRun(last) : hasNoStart(last));
  if (!isStart) return undefined;
  const end = `${lastReason || 'Error'} and exit code ${exitCode ?? '(unknown)'}`;
  return { message: 'notStarted', problem: problemOfStart(last.message ?? '', end, exitCode) };
}

interface Run {
  readonly exitCode?: number | undefined;
  readonly startedAt?: string | undefined;
  readonly finishedAt?: string | undefined;
}

/**
 * Did the container run for more than a second? If a script calls a missing command after a while, the script exits
 * with 127 too. Kubernetes records whole seconds, so a difference of one second proves nothing.
 */
const hasRun = ({ startedAt = '', finishedAt = '' }: Run): boolean =>
  Date.parse(startedAt) > 0 && Date.parse(finishedAt) - Date.parse(startedAt) > 1000;

/**
 * Did the container exit with 128, and never start? Git exits with 128 too, so the exit code alone proves nothing. If
 * a container never ran, containerd sets its start time to 1970.
 */
const hasNoStart = ({ exitCode, startedAt = '' }: Run): boolean => exitCode === 128 && !(Date.parse(startedAt) > 0);

/** Lines of evidence: the command of the container, the message of the runtime, and the architecture of the Node. */
export function* linesOfStart(pod: Pod, { get }: Pick<Reader<typeof Node>, 'get'>): Generator<string> {
  const { nodeName: name = '', initContainers = [], containers = [] } = pod.spec ?? {};
  for (const status of containerStatuses(pod)) {
    if (typeof startErrorOf(status) !== 'object') continue;
    const { image, command, args } = [...initContainers, ...containers].find(({ name }) => name === status.name) ?? {};
    yield `container ${status.name}: image ${excerpt(image ?? '(unknown)')}, command ${written(command)}, args ${written(args)}`;
    const { waiting, terminated } = status.state ?? {};
    const reported = [waiting, terminated, status.lastState?.terminated].find(state => state?.message);
    if (reported) yield `${reported.reason}: ${excerpt(reported.message ?? '', 400)}`;
  }
  yield `on Node ${name}, architecture ${get(Node, { name })?.status?.nodeInfo?.architecture ?? '(unknown)'}`;
}

const written = (words: readonly string[] | undefined): string =>
  words ? excerpt(JSON.stringify(words)) : '(default of the image)';
