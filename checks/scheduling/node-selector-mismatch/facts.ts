import { Node, type Pod } from 'kubefault/resources';
import { groupBy, matchesNodeSelector, type Reader } from 'kubefault/sdk';

/** A requirement that a Pod has for its Node. */
interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
  /** Is the requirement about a field of the Node, not about a label? The only such field is metadata.name. */
  readonly isField: boolean;
}

type Expression = {
  readonly key?: string | undefined;
  readonly operator?: string | undefined;
  readonly values?: readonly string[] | undefined;
};
const toRequirement = ({ key = '', operator = '', values = [] }: Expression, isField: boolean): Requirement => ({
  key,
  operator,
  values,
  isField,
});

/**
 * The requirements of a Pod for its Node, from its node selector and its required node affinity. Each list is an
 * alternative: a Node that meets all its requirements suits the Pod. If the Pod has no requirements, the result is
 * empty. If an affinity term is empty, its alternative matches no Node, even if the node selector matches.
 */
export function requirementsOf({ spec }: Pod): readonly (readonly Requirement[])[] {
  const selected = Object.entries(spec?.nodeSelector ?? {}).map(([key, value]) =>
    toRequirement({ key, operator: 'In', values: [value] }, false),
  );
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (!required) return selected.length > 0 ? [selected] : [];
  const terms = (required.nodeSelectorTerms ?? []).map(({ matchExpressions = [], matchFields = [] }) => [
    ...selected,
    ...matchExpressions.map(expression => toRequirement(expression, false)),
    ...matchFields.map(expression => toRequirement(expression, true)),
  ]);
  return terms.length > 0 ? terms : [selected];
}

/** Formats the requirements of a Pod: `disk=ssd and zone in (a, b), or disk=hdd`. Labels in `deprecated` are marked. */
export const formatTerms = (pod: Pod, deprecated: readonly string[] = []): string =>
  requirementsOf(pod)
    .map(term => term.map(rule => marked(rule, deprecated)).join(' and ') || 'an affinity that matches nothing')
    .join(', or ');

const marked = (rule: Requirement, deprecated: readonly string[]): string =>
  `${formatRequirement(rule)}${deprecated.includes(rule.key) ? ' (deprecated)' : ''}`;

const signs: Readonly<Record<string, string>> = { In: 'in', NotIn: 'not in', Gt: '>', Lt: '<' };

function formatRequirement({ key, operator, values }: Requirement): string {
  if (operator === 'In' && values.length === 1) return `${key}=${values[0]}`;
  if (operator === 'Exists') return `a label ${key}`;
  if (operator === 'DoesNotExist') return `no label ${key}`;
  return `${key} ${signs[operator] ?? operator} (${values.join(', ')})`;
}

/** The argument with which `kubectl label` lets a Node meet a requirement: `disk=ssd`, or `disk-` to remove the label. */
export function missingLabel(rule: Requirement | undefined): string {
  if (!rule || rule.isField) return 'KEY=VALUE';
  const { key, operator, values } = rule;
  if (operator === 'NotIn' || operator === 'DoesNotExist') return `${key}-`;
  return `${key}=${operator === 'Gt' || operator === 'Lt' ? 'VALUE' : (values[0] ?? '')}`;
}

/** A Node that does not suit a Pod, and the requirements that the Node does not meet. */
export interface Near {
  readonly node: Node;
  readonly unmet: readonly Requirement[];
}

/** A finding names at most this many Nodes, because more Nodes would add no information. */
const maxNodes = 20;

/**
 * A fact for `derive`: the Nodes that miss the fewest requirements of a Pod. Nodes that lack a label come before Nodes
 * with another value. A missing label may have been forgotten, but another value is usually intended.
 */
export function closestNodes({ list }: Reader<typeof Node>): { readonly to: (pod: Pod) => readonly Near[] } {
  const nodes = list(Node);
  // Pods of one controller have the same requirements, so they share an answer.
  const answers = new Map<string, readonly Near[]>();
  return {
    to: pod => {
      const alternatives = requirementsOf(pod);
      const key = JSON.stringify(alternatives);
      const known = answers.get(key);
      if (known) return known;
      const all = nodes.flatMap(node => alternatives.map(term => ({ node, unmet: unmet(term, node) })));
      const least = Math.min(...new Set(all.map(({ unmet }) => unmet.length)));
      const near = all
        .filter(({ unmet }) => unmet.length === least)
        .toSorted((a, b) => wrongValues(a) - wrongValues(b));
      // Each Node keeps only its closest alternative.
      const answer = [...groupBy(near, ({ node }) => node).values()]
        .flatMap(([closest]) => closest ?? [])
        .slice(0, maxNodes);
      answers.set(key, answer);
      return answer;
    },
  };
}

const unmet = (term: readonly Requirement[], node: Node): Requirement[] =>
  term.filter(
    ({ isField, ...requirement }) =>
      !matchesNodeSelector(
        { nodeSelectorTerms: [isField ? { matchFields: [requirement] } : { matchExpressions: [requirement] }] },
        node,
      ),
  );

const wrongValues = ({ node, unmet }: Near): number =>
  unmet.filter(({ key }) => Object.hasOwn(node.metadata.labels ?? {}, key)).length;

/**
 * Labels that Nodes no longer get, or will soon no longer get.
 * https://kubernetes.io/docs/reference/labels-annotations-taints/
 */
export const deprecatedLabels: readonly string[] = [
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
  'beta.kubernetes.io/instance-type',
  'node-role.kubernetes.io/master',
];

/** A line of evidence: `worker-1 has no label disk`, `worker-2 has disk=hdd`. */
export function lineOfNode({ node: { metadata }, unmet }: Near): string {
  const { name, labels = {} } = metadata;
  const wrong = unmet.map(({ key, isField }) => {
    if (isField) return 'another name';
    return Object.hasOwn(labels, key) ? `${key}=${labels[key]}` : `no label ${key}`;
  });
  return `${name} has ${wrong.join(', ') || 'the required labels, but the node affinity matches nothing'}`;
}
