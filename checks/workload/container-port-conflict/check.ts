import { PodLog } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  type ContainerStatus,
  command,
  containerStatuses,
  containersWithoutState,
  crashLoopOf,
  defineCheck,
  excerpt,
  onNode,
  prefetch,
  type Repair,
  showLastRun,
} from 'kubefault/sdk';

/** The program exits soon after it fails to bind the port, so only the last lines of its log count. */
const lastLines = 100;

export default defineCheck({
  version: 1,
  title: 'No container crashes because its port is already in use',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/#pod-networking',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [PodLog],
  messages: {
    inPod: {
      text: 'container {container} cannot listen, because another process of the Pod uses the port: {line}',
      repair: 'Let container {container} listen on a port that no other container of the Pod uses.',
    },
    onNode: {
      text: 'container {container} cannot listen, because another process of Node {node} uses the port: {line}',
      repair: 'Stop the process that uses the port on Node {node}, or give container {container} another port.',
    },
  },

  fields: ['image', 'command', 'args', 'env', 'envFrom', 'ports', 'volumes', 'hostNetwork'],

  examine(pod, { cannotTell, older, read, report }) {
    const crashed = containerStatuses(pod).filter(status => {
      const loop = crashLoopOf(status, startedAt => older(startedAt, '2m'));
      if (loop === 'unknown') cannotTell('the last termination of a container is not reported');
      return typeof loop === 'object' && loop.data.exitCode !== 0;
    });
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
    const logs = crashed.map(status => ({ status, key: logOfCrash(pod, status) }));
    prefetch(
      read,
      PodLog,
      logs.map(({ key }) => key),
    );
    for (const { status, key } of logs) {
      const texts = (read(PodLog, key)?.tail ?? []).slice(-lastLines).map(({ text }) => text);
      const line = texts.findLast(text => portInUse.test(text) && !unixSocket.test(text));
      if (line === undefined) continue;
      const since = (status.state?.terminated ?? status.lastState?.terminated)?.finishedAt;
      const data = { container: key.container, line: excerpt(line), node: pod.spec?.nodeName ?? 'NODE' };
      const isOnNode = pod.spec?.hostNetwork === true;
      const repair = (): Repair => ({
        look: isOnNode ? onNode(data.node, command`ss -ltunp`) : showLastRun(pod, key.container),
      });
      report(isOnNode ? 'onNode' : 'inPod', data, { key: key.container, since, recurs: true, repair });
    }
  },

  evidence: ({ spec: { initContainers = [], containers = [] } = {} }) =>
    [...initContainers, ...containers].flatMap(({ name, ports = [] }) =>
      ports.map(
        ({ containerPort, protocol = 'TCP' }) => `container ${name} declares port ${containerPort}/${protocol}`,
      ),
    ),
});

const portInUse =
  /address (?:already )?in use|EADDRINUSE|port \d+ (?:is|was) already in use|only one usage of each socket/i;
/** A socket file that an earlier process has left gives the same error. */
const unixSocket = /\bunix\b|\.sock\b/i;

/** The log of the last terminated run. While a container waits, its log is still that of the last run. */
const logOfCrash = (
  { metadata: { name: pod, namespace = '' } }: Pod,
  { name: container = '', state }: ContainerStatus,
) => ({ namespace, pod, container, ...(state?.running && { previous: true }) });
