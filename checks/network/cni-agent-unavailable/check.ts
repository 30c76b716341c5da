import { EventsOf } from 'kubefault/documents';
import { DaemonSet, Node, Pod, ServiceAccount } from 'kubefault/resources';
import {
  condition,
  daemonSetSuits,
  defineCheck,
  describe,
  formatRef,
  isBeingDeleted,
  isLeaving,
  isNetworkAgent,
  knownNetworkAgents,
  lastWritten,
  later,
  toRef,
} from 'kubefault/sdk';
import {
  addsToNetwork,
  hasPodNetwork,
  linesOfAgents,
  podOnNode,
  setsWithReadyPod,
  traceOfAgent,
  whyNoAgent,
} from './facts.ts';
import { agentFails, whenLeftOut } from './repair.ts';

export default defineCheck({
  version: 3,
  title: 'Every Node has a Ready Pod of its CNI agent',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/cluster-administration/addons/#networking-and-network-policy',
  subject: Node,
  reads: [DaemonSet, Pod, ServiceAccount],
  enriches: [EventsOf],
  grace: '3m',
  options: {
    agents: {
      description: 'Names of the DaemonSets of CNI agents. Other CNI agents are recognized by their hostPath volumes',
      type: 'array',
      items: { type: 'string' },
      default: knownNetworkAgents,
    },
  },
  messages: {
    notReady: 'has no Ready Pod of its CNI agent {agent}: {problem}',
    noneReady: {
      escalates: 'notReady',
      text: 'has no Ready Pod of its CNI agent {agent}, and neither has any other Node: {problem}',
      severity: 'critical',
    },
    notCovered: {
      text: 'is not covered by any CNI agent: {agents}',
      confidence: 'suspected',
      repair: 'Change the nodeSelector, node affinity or tolerations of a CNI agent to include the Node.',
    },
  },
  repair: 'Repair the error that the events report. If the Pod hangs, delete the Pod: its DaemonSet creates a new Pod.',
  fields: ['container.image', 'container.command', 'container.args', 'container.env', 'readinessProbe', 'volumes'],
  causedBy: {
    ...agentFails,
    'node/heartbeat-lost': 'same-node',
    'node/internal-ip-conflict': 'same-node',
    'network/pod-cidr-invalid': 'same-node',
    'access/service-account-missing': 'related',
    'kube-proxy/pod-not-running': 'same-node',
    'kube-proxy/rules-missing': 'same-node',
  },

  examine(node, { cannotTell, derive, list, older, options, report, skip }) {
    const exemption = isLeaving(node, older) ? 'is being removed by an autoscaler or its cloud' : whyNoAgent(node);
    if (exemption) return skip(exemption);
    const agents = list(DaemonSet).filter(set => !isBeingDeleted(set) && isNetworkAgent(set, options.agents));
    const onNode = agents.filter(set => daemonSetSuits(set, node));
    const isCovered = onNode.some(set => !addsToNetwork(set));
    const primary = agents.filter(set => !addsToNetwork(set));
    if (!isCovered && primary.some(({ metadata }) => options.agents.includes(metadata.name))) {
      const at = { since: excludedSince(node, primary), ...whenLeftOut(primary) };
      return report('notCovered', { agents: primary.map(nameOf).join(', ') }, at);
    }
    const trace = isCovered ? undefined : traceOfAgent(node, options.agents, { derive, list });
    if (trace) return cannotTell(`has no CNI agent, but ${trace}`);
    if (onNode.length === 0) {
      const { status, lastTransitionTime: since } = condition(node, 'Ready') ?? {};
      if (status === 'True' && derive(hasPodNetwork)) return skip('Pods have IP addresses without a CNI agent');
      const reason = 'has no known CNI agent, and is NotReady or no Pod shows a built-in Pod network';
      return cannotTell(reason, since ? { since, grace: '3m' } : undefined);
    }
    for (const set of onNode) {
      const { isReady, problem, since, related } = podOnNode(set, node, { list });
      if (isReady) continue;
      const key = formatRef(toRef(set));
      const hasHealthyPeer = (): boolean => derive(setsWithReadyPod).has(key);
      const repair = () => ({ look: describe(related[0] ?? set) });
      report('notReady', { agent: nameOf(set), problem }, { key, since, related, hasHealthyPeer, repair });
    }
  },

  evidence: linesOfAgents,
});

const nameOf = ({ metadata: { namespace, name } }: DaemonSet): string => `${namespace}/${name}`;

/** The last change to the Node's labels and taints and to the DaemonSets. The Node has been excluded since then. */
const excludedSince = (node: Node, agents: readonly DaemonSet[]): string | undefined =>
  later(lastWritten(node.metadata, 'metadata'), ...[node, ...agents].map(of => lastWritten(of.metadata, 'spec')));
