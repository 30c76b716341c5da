import { PodLog } from 'kubefault/documents';
import { Pod, Service } from 'kubefault/resources';
import {
  containerStatuses,
  containersWithoutState,
  defineCheck,
  describe,
  findClusterDns,
  isFinished,
  lastLogLines,
  plural,
  showLog,
} from 'kubefault/sdk';
import { crashesOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No cluster DNS Pod is in CrashLoopBackOff or keeps restarting',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#coredns-pods-have-crashloopbackoff-or-error-state',
  subject: Pod,
  ignores: ['being-deleted'],
  reads: [Service],
  enriches: [PodLog],
  options: {
    maxRestarts: { description: 'Number of restarts that is still normal', type: 'integer', minimum: 0, default: 3 },
    window: { description: 'An older restart does not count', type: 'string', format: 'duration', default: '30m' },
  },
  fields: ['containers', 'volumes', 'securityContext', 'serviceAccountName', 'dnsPolicy', 'dnsConfig', 'hostNetwork'],
  messages: {
    crashes: 'keeps crashing: {problem}',
    crashesNoneReady: {
      escalates: 'crashes',
      text: 'keeps crashing, and no cluster DNS Pod is Ready: {problem}',
      severity: 'critical',
    },
  },
  repair: 'Correct the error in the log of the Pod. Most errors are in the Corefile.',
  causedBy: {
    'dns/coredns-loop-detected': 'same-pod',
    'dns/corefile-invalid': 'reference',
    'dns/coredns-start-denied': 'same-pod',
    'dns/coredns-memory-undersized': 'owner',
    'dns/coredns-not-synced': 'same-pod',
  },

  examine(pod, { cannotTell, derive, list, older, options, report, settings, skip }) {
    const dns = findClusterDns(settings, { derive, list });
    if (!dns.includes(pod)) return skip('is not a cluster DNS Pod');
    if (isFinished(pod) && pod.status?.reason) return skip('was Evicted or otherwise terminated by its kubelet');
    const crashes = crashesOf(pod, options.maxRestarts, time => !older(time, options.window));
    if (crashes === 'unknown') return cannotTell('the time of the last restart of a container is not reported');
    const hasHealthyPeer = (): boolean => dns.ready().length > 0;
    const isRunning = (container: string): boolean =>
      containerStatuses(pod).some(({ name, state }) => name === container && state?.running);
    for (const { key, problem, since } of crashes)
      report(
        'crashes',
        { problem },
        {
          key,
          since,
          recurs: true,
          hasHealthyPeer,
          repair: () => ({ look: key ? showLog(pod, key, isRunning(key)) : describe(pod) }),
        },
      );
    if (pod.status?.phase === undefined) return cannotTell('its phase is not reported');
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
  },

  *evidence(pod, { list, read }) {
    const others = list(Pod, { namespace: pod.metadata.namespace, labels: { matchLabels: pod.metadata.labels } });
    const nodes = new Set(others.flatMap(({ spec }) => spec?.nodeName ?? []));
    yield `on Node ${pod.spec?.nodeName ?? '(none)'}; ${plural(others.length, 'Pod')} with its labels on ${[...nodes].join(', ')}`;
    yield* lastLogLines(pod, { read });
  },
});
