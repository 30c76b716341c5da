import { PodLog } from 'kubefault/documents';
import { ConfigMap, DaemonSet, Node, Pod, Service } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  describe,
  isInCrashLoop,
  isLeaving,
  kubeadmAddon,
  lastLogLines,
  podsNotRunning,
  type Reader,
  type Repair,
  toRef,
  unreadiness,
} from 'kubefault/sdk';
import { dnsUsesServices, FelixConfiguration, isLeftOut, needsNoPod, proxies, replacementIn } from './facts.ts';

const own = { kind: 'DaemonSet', namespace: 'kube-system', name: 'kube-proxy' } as const;
const partOf = (kind: string) => ({ ...own, kind });

export default defineCheck({
  version: 3,
  title: 'Every Linux Node has a Ready kube-proxy, or a kube-proxy replacement',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-kube-proxy-working',
  subject: [Node, DaemonSet],
  expects: [own],
  reads: [Pod, ConfigMap, FelixConfiguration, Service],
  enriches: [PodLog],
  keeps: ['ConfigMap kube-system/cilium-config data.kube-proxy-replacement'],
  grace: '3m',
  options: {
    replacement: {
      description: 'Whether a kube-proxy replacement handles Services. auto detects the known replacements',
      enum: ['auto', 'yes', 'no'],
      default: 'auto',
    },
  },
  messages: {
    notRunning: 'has no Ready kube-proxy: {problem}',
    noneRunning: {
      escalates: 'notRunning',
      text: 'has no Ready kube-proxy, and neither has any other Node: {problem}',
      severity: 'critical',
    },
    absent: {
      text: 'does not exist, and neither static kube-proxy Pods nor a known kube-proxy replacement were found',
      confidence: 'suspected',
      repair: 'Install kube-proxy again. If another program handles Services, set the option replacement to yes.',
    },
  },
  repair:
    'Repair what the events and the log of the Pod report. If the DaemonSet excludes the Node, correct its nodeSelector or affinity.',
  causedBy: {
    ...podsNotRunning('related'),
    'workload/replica-creation-blocked': 'related',
    'kube-proxy/config-invalid': 'related',
    'kube-proxy/daemonset-spec-invalid': 'related',
    'kube-proxy/api-unreachable': 'same-node',
    'access/service-account-missing': 'related',
  },

  examine(subject, { cannotTell, derive, get, list, older, options, report, settings, skip }) {
    const isReplaced = (): boolean =>
      options.replacement === 'yes' || (options.replacement === 'auto' && replacementIn({ get, list }) !== undefined);
    if (subject?.kind === 'DaemonSet') return skip('is examined Node by Node');
    const nodes = subject ? [subject] : list(Node);
    if (nodes.every(needsNoPod)) return skip(nodes[0] ? (needsNoPod(nodes[0]) ?? '') : 'there is no Node');
    const daemonSet = get(DaemonSet, own);
    if (!subject) {
      if (proxies({ list }).length > 0) return skip('kube-proxy runs as static Pods');
      if (isReplaced()) return skip('kube-proxy is replaced');
      // If kube-proxy was deleted, its ConfigMap remains. Its rules work for a while, so Ready DNS Pods prove nothing.
      const wasInstalled = get(ConfigMap, own) !== undefined;
      if (options.replacement === 'auto' && !wasInstalled && dnsUsesServices(settings, { derive, list }))
        return skip('kube-proxy is replaced: cluster DNS reaches the API server through its ClusterIP');
      // A cluster that lacks the ConfigMap may never have had kube-proxy.
      const repair = (): Repair | undefined => (wasInstalled ? kubeadmAddon({ list }, 'kube-proxy') : undefined);
      return report('absent', {}, { grace: 0, related: [partOf('ConfigMap'), partOf('ServiceAccount')], repair });
    }
    if (isLeaving(subject, older)) return skip('is being removed by an autoscaler or its cloud');
    const ready = condition(subject, 'Ready');
    if (!ready || ready.status === 'False' || ready.status === 'Unknown') return skip('is NotReady');
    if (ready.status !== 'True') return cannotTell('its Ready condition is neither True, False nor Unknown');
    if (!daemonSet && derive(allProxies).length === 0) return skip('no Node has a kube-proxy');
    const pods = proxies({ list }, subject.metadata.name);
    // If kube-proxy has no readiness probe, a crashing Pod is Ready for a moment after each start.
    const isLooping = pods.length > 0 && pods.every(pod => isInCrashLoop(pod, older));
    const troubles = pods.map(unreadiness);
    if (troubles.includes(undefined) && !isLooping) return;
    if (isReplaced()) return skip('kube-proxy is replaced');
    const leftOut = daemonSet !== undefined && pods.length === 0 && isLeftOut(subject, daemonSet);
    const absence = leftOut ? 'the DaemonSet excludes this Node' : 'no kube-proxy Pod is scheduled on this Node';
    const problem = troubles[0]?.problem ?? (isLooping ? 'the Pod keeps crashing' : absence);
    const related = [...pods.map(toRef), own, partOf('ConfigMap'), partOf('ServiceAccount')];
    const hasHealthyPeer = (): boolean => derive(allProxies).some(pod => unreadiness(pod) === undefined);
    const fields =
      pods.length > 0 ? ['containers', 'volumes', 'serviceAccountName'] : ['nodeSelector', 'affinity', 'tolerations'];
    const suspect = pods[0] ?? daemonSet;
    const at = {
      since: troubles[0]?.since,
      related,
      hasHealthyPeer,
      fields,
      repair: () => suspect && { look: describe(suspect) },
    };
    report('notRunning', { problem }, leftOut || isLooping ? { ...at, grace: 0 } : at);
  },

  *evidence(subject, { get, list, read }) {
    const status = get(DaemonSet, own)?.status ?? {};
    const { desiredNumberScheduled: desired, currentNumberScheduled: current, numberReady } = status;
    yield `DaemonSet kube-proxy: ${desired ?? '?'} desired, ${current ?? '?'} current, ${numberReady ?? '?'} ready`;
    const [pod] = proxies({ list }, subject.metadata.name);
    if (pod) yield* lastLogLines(pod, { read });
  },
});

/** A fact for `derive`. */
const allProxies = ({ list }: Reader<typeof Pod>): readonly Pod[] => proxies({ list });
