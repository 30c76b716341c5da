import { EventsOf } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  defineCheck,
  describe,
  earliest,
  excerpt,
  isSetUp,
  plural,
  type Repair,
  type StartFailure,
  sharesWaitOnNode,
  showPodsOn,
  startFailures,
  toRef,
} from 'kubefault/sdk';
import { problemOfSandbox } from './facts.ts';

const reasons = ['FailedCreatePodSandBox', 'NetworkNotReady'];
/** If a failed sandbox cannot be removed either, the kubelet repeats only this event. */
const retry = 'SandboxChanged';

/** Advice by the words of the problem. */
const advices: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [/no IP address/, 'Free IP addresses on the Node, or enlarge the address pool of the CNI plugin.'],
  [
    /plugin is missing/,
    'Install the plugin in /opt/cni/bin on the Node, or move the file that names the plugin out of /etc/cni/net.d.',
  ],
  [/too old or too new/, 'Set cniVersion in /etc/cni/net.d to a version that the plugins of the Node support.'],
  [
    /sandbox image/,
    'Correct the sandbox image in the configuration of the container runtime, or make its registry reachable.',
  ],
  [
    /Unauthorized/,
    'Restart the CNI agent of the Node, so that the plugin gets a new token. Then check the RBAC rules of the agent.',
  ],
];

export default defineCheck({
  version: 2,
  title: 'No Pod is stuck in ContainerCreating with FailedCreatePodSandBox or NetworkNotReady',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [EventsOf],
  options: {
    window: { description: 'Older events do not count', type: 'string', format: 'duration', default: '15m' },
    minCount: { description: 'Minimum number of failed attempts', type: 'integer', minimum: 1, default: 3 },
  },
  messages: {
    noSandbox: 'cannot start, because its Pod sandbox cannot be created: {problem} ({attempts})',
    nodeFails: { text: 'cannot create the Pod sandboxes of several workloads: {problem}', severity: 'low' },
  },
  repair: 'Repair the CNI agent or the container runtime of Node {node}.',
  causedBy: {
    'network/pod-sandbox-failed': 'related',
    'network/cni-agent-unavailable': 'same-node',
    'network/cni-not-initialized': 'same-node',
    'network/pod-cidr-invalid': 'same-node',
    'node/container-runtime-down': 'same-node',
    'capacity/node-pod-slots-exhausted': 'same-node',
    'workload/oom-killed': 'same-pod',
  },

  examine(pod, { list, older, options, read, report, skip }) {
    const node = pod.spec?.nodeName;
    if (!node) return skip('is not scheduled');
    if (isSetUp(pod)) return;
    const events = read(EventsOf, toRef(pod));
    const failures = startFailures(pod, events, reasons);
    const retries = startFailures(pod, events, [retry]);
    const recentCount = (of: readonly StartFailure[]): number =>
      of
        .filter(({ last }) => last === undefined || !older(last, options.window))
        .reduce((sum, { count }) => sum + count, 0);
    const attempts = Math.max(recentCount(failures), recentCount(retries));
    if (attempts < options.minCount) return;
    const problem = problemOfSandbox(failures.at(-1)?.message ?? '');
    // Each attempt has its own message, so the first attempt is the oldest event.
    const since = earliest([...failures, ...retries].flatMap(({ first }) => first ?? []));
    const data = { problem, attempts: plural(attempts, 'failure'), node };
    if (problem.includes('memory'))
      return report('noSandbox', data, {
        since,
        fields: ['limits.memory'],
        repair: () => ({
          look: describe(pod),
          advice: 'Raise the memory limits of the Pod. A value such as 128m means 0.128 bytes, not 128Mi.',
        }),
      });
    const on = { kind: 'Node', name: node };
    // An earlier OOM kill of a running container does not explain a network problem.
    const notCausedBy = ['workload/oom-killed'];
    const repair = (): Repair => ({
      look: showPodsOn(node),
      advice: advices.find(([pattern]) => pattern.test(problem))?.[1],
    });
    report('noSandbox', data, { since, notCausedBy, related: [on], repair });
    if (sharesWaitOnNode(pod, { list })) report('nodeFails', data, { on, since, repair });
  },

  evidence: (pod, { read }) => [
    `on Node ${pod.spec?.nodeName ?? '(none)'}`,
    ...startFailures(pod, read(EventsOf, toRef(pod)), reasons)
      .slice(-3)
      .map(({ last, message }) => `${last} ${excerpt(message, 300)}`),
  ],
});
