import { type ConnectionResult, ProbeConnection, type ProbePlace, ProbePlaces, probePort } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, joinSome, onNode, placeOn, prefetch, showDroppingRules } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Pod can reach the Pods on other Nodes',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/cluster-administration/networking/',
  subject: Node,
  documents: [ProbeConnection, ProbePlaces],
  messages: {
    unreachable: 'has Pods that cannot exchange traffic with Pods on {nodes} ({result})',
    everyNode: {
      text: 'has Pods that cannot exchange traffic with Pods on any other tested Node ({result})',
      severity: 'critical',
    },
    maybePolicy: {
      text: 'has test Pods that reach no other test Pod, not even on the same Node ({result}). A policy of {apis} may deny the test',
      severity: 'medium',
      confidence: 'suspected',
      repair: 'Allow connections between the Pods of the namespace kubefault-probes in the cluster-wide policies.',
    },
    stalled: {
      text: 'has Pods that connect to Pods on {nodes}, but large packets are dropped',
      repair: 'Lower the MTU of the Pod network to the MTU of the Nodes minus the encapsulation overhead.',
    },
  },
  repair:
    'Allow Pod traffic between the Nodes in the firewall: UDP 8472 or 4789 for VXLAN, TCP 179 for BGP, IP protocol 4 for IPIP.',
  causedBy: {
    'network/cni-agent-unavailable': 'same-node',
    'node/internal-ip-conflict': 'same-node',
    'network/pod-cidr-invalid': 'same-node',
    'network/host-sysctl-wrong': 'same-node',
  },

  examine(node, { cannotTell, read, report, skip }) {
    const place = placeOn(node, { cannotTell, read, skip });
    if (!place) return;
    const { places, policyApis = [] } = read(ProbePlaces, {});
    if (places.length < 2) return skip('is the only Node from which the network is tested');
    const pairs = places.flatMap(from => places.filter(to => to !== from).map(to => connection(from, to)));
    prefetch(read, ProbeConnection, pairs);

    /** How traffic between two Nodes fails. Undefined: both directions work. */
    const failureBetween = (a: ProbePlace, b: ProbePlace): ConnectionResult | undefined =>
      [connection(a, b), connection(b, a)]
        .map(key => read(ProbeConnection, key))
        .find(result => result !== 'connected');
    const failuresOf = (from: ProbePlace): readonly ProbePlace[] =>
      places.filter(to => to !== from && failureBetween(from, to) !== undefined);
    const failing = failuresOf(place);
    // Two Nodes share each failure. The Node with more failures has the problem.
    const blamed = failing.filter(other => failuresOf(other).length <= failing.length);
    const [first] = blamed;
    const result = first && failureBetween(place, first);
    if (!result) return;
    const data = {
      result,
      nodes: joinSome(
        blamed.map(other => `Node ${other.node}`),
        3,
      ),
    };
    const isEveryPair = places.every(other => failuresOf(other).length === places.length - 1);
    // A policy denies connections on one Node too. A fault between the Nodes does not.
    const onSameNode = { ...connection(place, place), fromIsolated: true } as const;
    if (result === 'stalled')
      report('stalled', data, { repair: () => ({ look: onNode(place.node, command`ip link`) }) });
    else if (isEveryPair && policyApis.length > 0 && read(ProbeConnection, onSameNode) !== 'connected')
      report('maybePolicy', { result, apis: policyApis.join(' or ') });
    else
      report(isEveryPair && places.length > 2 ? 'everyNode' : 'unreachable', data, {
        repair: () => ({ look: showDroppingRules(place.node) }),
      });
  },
});

const connection = ({ node: from }: ProbePlace, { address: host }: ProbePlace) =>
  ({ from, host, port: probePort, expects: 'large-answer' }) as const;
