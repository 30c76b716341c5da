import { IsolatedPod, type Lookup, ProbeLookup, ProbePlaces } from 'kubefault/documents';
import { ConfigMap, Pod } from 'kubefault/resources';
import {
  changeCorefile,
  clusterDns,
  command,
  defineCheck,
  forwardLineIn,
  prefetch,
  type Reader,
  type Ref,
  type Repair,
  restartPods,
  toRef,
} from 'kubefault/sdk';

const corefile = { kind: 'ConfigMap', namespace: 'kube-system', name: 'coredns' } as const;

export default defineCheck({
  version: 1,
  title: 'Every Pod can resolve external names',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/',
  subject: ConfigMap,
  expects: [corefile],
  documents: [IsolatedPod, ProbeLookup, ProbePlaces],
  enriches: [Pod],
  keeps: ['ConfigMap kube-system/coredns data.Corefile'],
  options: {
    externalNames: {
      description: 'External names to resolve. Without internet access, set names of your own network, or []',
      type: 'array',
      items: { type: 'string' },
      default: ['kubernetes.io'],
    },
  },
  messages: {
    upstreamFails: {
      text: 'forwards external names to upstream nameservers that do not answer ({reason}), although {server} answers',
      repair: 'Correct the nameservers of the forward plugin in the Corefile.',
    },
    unanswered: {
      text: 'cannot resolve {name} ({reason})',
      severity: 'medium',
      repair: 'Test the nameservers of the forward plugin in the Corefile.',
    },
    nothingAnswers: {
      text: 'cannot resolve {name} ({reason}), and the nameservers of the Nodes cannot either',
      severity: 'low',
      repair:
        'Without internet access, set the option externalNames to a name that must resolve. Otherwise, repair the nameservers.',
    },
  },
  causedBy: { 'dns/node-resolv-conf-loopback': 'related', 'network/host-sysctl-wrong': 'related' },

  examine(configMap, { options, read, report, settings, skip }) {
    if (!configMap) return skip('does not exist');
    const { name, namespace } = configMap.metadata;
    if (name !== corefile.name || namespace !== corefile.namespace) return skip('is not the CoreDNS ConfigMap');
    const externalNames: readonly string[] = options.externalNames;
    if (externalNames.length === 0) return skip('the option externalNames is empty');
    const [place] = read(ProbePlaces, {}).places;
    const from = place?.node ?? '';
    const inside = { from, name: `kubernetes.default.svc.${settings.clusterDomain}` };
    const keys = externalNames.map(external => ({ from, name: external }));
    prefetch(read, ProbeLookup, [inside, ...keys]);
    // Only a probe Pod sees the nameservers of its Node. The Pod of the run does not.
    const canCompare = place?.service !== undefined;
    if (canCompare) prefetch(read, IsolatedPod, [{ node: from }]);
    if (read(ProbeLookup, inside).addresses.length === 0) return skip('cluster DNS answers no lookup at all');
    const unanswered = keys.map(key => ({ key, reason: whyUnanswered(read(ProbeLookup, key)) }));
    const [first] = unanswered;
    if (!first?.reason || unanswered.some(({ reason }) => reason === undefined)) return;

    const data = { name: first.key.name, reason: first.reason };
    const related = ({ list }: Pick<Reader<typeof Pod>, 'list'>): readonly Ref[] =>
      clusterDns(settings, { list })
        .ready()
        .flatMap(pod => [toRef(pod), { kind: 'Node', name: pod.spec?.nodeName ?? '' }]);
    const look = command`kubectl get ${corefile} -o ${'jsonpath={.data.Corefile}'}`;
    if (!canCompare) return report('unanswered', data, { related, repair: () => ({ look }) });
    const servers = read(IsolatedPod, { node: from }).nameservers.map(server => ({ ...first.key, server }));
    prefetch(read, ProbeLookup, servers);
    const working = servers.find(key => whyUnanswered(read(ProbeLookup, key)) === undefined);
    const repair = ({ list }: Pick<Reader<typeof Pod>, 'list'>): Repair => {
      const [pod] = clusterDns(settings, { list }).live();
      const forward = forwardLineIn(configMap.data?.['Corefile'] ?? '');
      // Pods with dnsPolicy Default get the nameservers of their Node. The options of TLS do not suit these nameservers.
      if (pod?.spec?.dnsPolicy !== 'Default' || !forward || /tls:/.test(forward.text)) return { look };
      // A Pod keeps the resolv.conf that its Node had at its start.
      if (forward.servers.join() === '/etc/resolv.conf') return restartPods(pod);
      const warning = `Names that only ${forward.servers.join(' and ')} can resolve stay unknown. Replaces the CoreDNS Pods.`;
      return { ...changeCorefile(pod, forward.text, 'forward . /etc/resolv.conf'), warning };
    };
    if (working) report('upstreamFails', { ...data, server: working.server }, { related, repair });
    else report('nothingAnswers', data, { related });
  },
});

/** Why no attempt got an answer. Undefined: an attempt got an answer. NXDOMAIN is an answer too. */
const whyUnanswered = ({ addresses, failures }: Lookup): string | undefined =>
  addresses.length > 0 || failures.some(reason => reason === 'NXDOMAIN' || reason === 'no address')
    ? undefined
    : failures[0];
