import { Node, Pod } from 'kubefault/resources';
import { allowsNode, changePods, command, input, isLive, misspelt, type Reader, type Repair } from 'kubefault/sdk';
import { missingLabel, type Near, requirementsOf } from './facts.ts';

type Evidence = Pick<Reader<typeof Node | typeof Pod>, 'list'>;
type Requirement = Near['unmet'][number];

/** The kubelet and the cloud set these labels from facts, such as the zone. Similar values mean different things. */
const isOfPlatform = (key: string): boolean =>
  /(?:^|\.)(?:kubernetes|k8s)\.io\//.test(key) && !key.startsWith('node-role.');

export function repairOf(pod: Pod, near: readonly Near[], evidence: Evidence): Repair {
  const [rule, second] = near[0]?.unmet ?? [];
  const look = command`kubectl get nodes --show-labels`;
  if (!rule || second || rule.isField || rule.operator !== 'In') return { look };
  const known = restoreLabel(pod, rule, near, evidence) ?? correctSpelling(pod, rule, evidence);
  if (known || isOfPlatform(rule.key)) return known ?? { look };
  return { look, fix: command`kubectl label nodes ${input('NODE')} ${missingLabel(rule)}` };
}

/** If a Pod with the same requirements runs on a Node that lacks the label, the Node has lost the label. */
function restoreLabel(pod: Pod, rule: Requirement, near: readonly Near[], { list }: Evidence): Repair | undefined {
  if (rule.values.length !== 1) return undefined;
  const wishes = JSON.stringify(requirementsOf(pod));
  const isAlike = (other: Pod): boolean => isLive(other) && JSON.stringify(requirementsOf(other)) === wishes;
  const names = near
    .filter(({ node, unmet }) => unmet[0]?.key === rule.key && !Object.hasOwn(node.metadata.labels ?? {}, rule.key))
    .map(({ node }) => node.metadata.name)
    .filter(node => list(Pod, { namespace: pod.metadata.namespace, node }).some(isAlike));
  if (names.length === 0) return undefined;
  return {
    fix: command`kubectl label nodes ${names} ${missingLabel(rule)}`,
    warning: 'Lets all Pods that select the label run there.',
    advice: 'The label was removed: Pods that need the label still run there.',
  };
}

/** Corrects a key or a value that differs from a label of the Nodes in a letter or two. */
function correctSpelling(pod: Pod, { key, values }: Requirement, { list }: Evidence): Repair | undefined {
  const labels = list(Node).flatMap(({ metadata }) => Object.entries(metadata.labels ?? {}));
  const keys = labels.map(([name]) => name);
  const rightKey = keys.includes(key) ? key : misspelt(key, keys);
  const existing = labels.flatMap(([name, value]) => (name === rightKey ? value : []));
  const [value] = values;
  if (rightKey === undefined || value === undefined || values.length > 1) return undefined;
  // Zones and sizes differ in their last letters: `eu-west-1a`, `m5.xlarge`.
  const similar = /\d/.test(value) ? undefined : misspelt(value, existing);
  const rightValue = existing.includes(value) ? value : similar;
  if (rightValue === undefined) return undefined;
  // The Node with the label must also meet the other requirements.
  const wouldSuit = (node: Node): boolean =>
    node.metadata.labels?.[rightKey] === rightValue &&
    allowsNode(pod, {
      ...node,
      metadata: { name: node.metadata.name, labels: { ...node.metadata.labels, [key]: value } },
    });
  if (!list(Node).some(wouldSuit)) return undefined;
  const advice = `Nodes have the label ${rightKey}=${rightValue}.`;
  const { nodeSelector = {}, affinity } = pod.spec ?? {};
  if (nodeSelector[key] === value)
    return { ...changePods(pod, { nodeSelector: { [key]: null, [rightKey]: rightValue } }), advice };
  const nodeSelectorTerms =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms?.map(term => ({
      ...term,
      matchExpressions: term.matchExpressions?.map(found =>
        found.key === key && found.values?.join() === value ? { ...found, key: rightKey, values: [rightValue] } : found,
      ),
    }));
  const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
  return { ...changePods(pod, { affinity: { nodeAffinity } }), advice };
}
