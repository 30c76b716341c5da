import { ProbeLookup, ProbePlaces } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import {
  clusterDns,
  command,
  defineCheck,
  formatLabels,
  placeOn,
  prefetch,
  type Repair,
  restartProxyPod,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Pod can resolve the DNS name of a Service',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/',
  subject: Node,
  reads: [Pod],
  documents: [ProbeLookup, ProbePlaces],
  options: {
    maxFailures: { description: 'How many of five lookups may fail', type: 'integer', minimum: 0, default: 1 },
  },
  messages: {
    serviceFails: {
      text: 'has Pods that cannot resolve {name} ({reason}), although the DNS Pods answer at their Pod IPs',
      repair: 'Restart kube-proxy on Node {object.name}.',
    },
    noAnswer: {
      text: 'has Pods that cannot resolve {name} ({reason}), and {failing} of {asked} DNS Pods do not answer at their Pod IPs either',
      repair:
        'Find out what drops port 53 between the Pods of Node {object.name} and the DNS Pods: a firewall, a NetworkPolicy, or the CNI plugin.',
    },
    noDnsPod: {
      text: 'has Pods that cannot resolve {name} ({reason}), and no DNS Pod is Ready',
      repair: 'Find out why no DNS Pod is Ready.',
    },
    shortName: {
      text: 'has Pods that can resolve {name}, but not the short name kubernetes.default ({reason})',
      severity: 'medium',
      repair: 'Set clusterDomain on Node {object.name} to the domain in the Corefile, then restart its kubelet.',
    },
  },
  causedBy: {
    'dns/service-no-endpoints': 'cluster-wide',
    'dns/service-misdefined': 'cluster-wide',
    'dns/coredns-not-synced': 'related',
    'dns/kubelet-dns-settings-mismatch': 'same-node',
    'dns/node-local-cache-down': 'same-node',
    'dns/resources-missing': 'cluster-wide',
    'service/cluster-ip-unreachable': 'related',
    'kube-proxy/pod-not-running': 'same-node',
    'network/cross-node-pod-traffic-fails': ['same-node', 'related'],
  },

  examine(node, { cannotTell, list, options, read, report, settings, skip }) {
    const place = placeOn(node, { cannotTell, read, skip });
    if (!place) return;
    const from = node.metadata.name;
    const name = `kubernetes.default.svc.${settings.clusterDomain}`;
    const full = { from, name };
    const short = { from, name: 'kubernetes.default', searched: true } as const;
    prefetch(read, ProbeLookup, [full, short]);
    const { failures } = read(ProbeLookup, full);
    const [reason = ''] = failures;
    if (failures.length <= options.maxFailures) {
      const [failure] = read(ProbeLookup, short).failures;
      if (failure) report('shortName', { name, reason: failure });
      return;
    }
    const pods = clusterDns(settings, { list }).ready();
    const direct = pods.flatMap(({ status }) => (status?.podIP ? [{ from, name, server: status.podIP }] : []));
    prefetch(read, ProbeLookup, direct);
    const failing = direct.filter(key => read(ProbeLookup, key).failures.length > options.maxFailures);
    const related = pods.flatMap(pod => [toRef(pod), { kind: 'Node', name: pod.spec?.nodeName ?? '' }]);
    const { namespace, labels } = settings.dns;
    const repair = (): Repair => ({
      look: command`kubectl get pods -n ${namespace} -l ${formatLabels(labels)} -o wide`,
    });
    const restartProxy = (): Repair | undefined => {
      const [proxy] = list(Pod, {
        namespace: 'kube-system',
        node: from,
        labels: { matchLabels: { 'k8s-app': 'kube-proxy' } },
      });
      return proxy && restartProxyPod(proxy);
    };
    if (direct.length === 0) report('noDnsPod', { name, reason }, { repair });
    else if (failing.length === 0) report('serviceFails', { name, reason }, { related, repair: restartProxy });
    else report('noAnswer', { name, reason, failing: failing.length, asked: direct.length }, { related, repair });
  },
});
