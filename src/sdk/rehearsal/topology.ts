/**
 * The filters of the scheduler that depend on other Pods: Pod affinity, anti-affinity and topology spread.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity
 * https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
 */
import type { V1PodAffinityTerm, V1TopologySpreadConstraint } from '@kubernetes/client-node';
import { controllerOf } from '../../resources/controller-of.ts';
import type { LabelSelector, Labels, Pod, Wire } from '../../resources/index.ts';
import { matches } from '../../resources/matches.ts';
import { formatRef } from '../../resources/to-ref.ts';
import { isBeingDeleted } from '../pods.ts';
import { allowsNode, untolerated } from '../scheduling.ts';
import type { ClusterModel, NodeInfo, PodInfo } from './model.ts';
import { type Filter, jsonOf, type Obstacle } from './node-rules.ts';

type AffinityTerm = Wire<V1PodAffinityTerm>;
export type SpreadConstraint = Wire<V1TopologySpreadConstraint>;

/** The Pods that a term or a constraint of one Pod means. */
interface PodSelection {
  readonly includes: (pod: Pod) => boolean;
  readonly members: () => readonly PodInfo[];
}

/** Pods that have the same term of anti-affinity. */
interface Repellers {
  readonly selection: PodSelection;
  readonly topologyKey: string;
  readonly pods: PodInfo[];
}

const affinityOf = ({ spec }: Pod): readonly AffinityTerm[] =>
  spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

const antiAffinityOf = ({ spec }: Pod): readonly AffinityTerm[] =>
  spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

export const hardSpreadOf = ({ spec }: Pod): readonly SpreadConstraint[] =>
  (spec?.topologySpreadConstraints ?? []).filter(({ whenUnsatisfiable }) => whenUnsatisfiable !== 'ScheduleAnyway');

const domainOf = ({ node }: NodeInfo, key: string): string | undefined => {
  const { labels } = node.metadata;
  return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;
};

/** The values of a label on the Nodes of these Pods. A Pod on a lost Node stays Terminating there, and still counts. */
function domainsOf(pods: readonly PodInfo[], key: string): ReadonlySet<string | undefined> {
  const domains = new Set<string | undefined>();
  for (const { node, home } of pods) {
    if (node) domains.add(domainOf(node, key));
    if (home.change === 'lost') domains.add(domainOf(home, key));
  }
  domains.delete(undefined);
  return domains;
}

export class Topology {
  readonly #model: ClusterModel;
  readonly #labelsOfNamespace: (name: string) => Labels | undefined;
  readonly #selections = new Map<string, PodSelection>();
  /** By the namespace that the term means. Undefined: the term can mean several namespaces. */
  #repellers: Map<string | undefined, Map<string, Repellers>> | undefined;

  constructor(model: ClusterModel, labelsOfNamespace: (name: string) => Labels | undefined) {
    this.#model = model;
    this.#labelsOfNamespace = labelsOfNamespace;
  }

  /** Has the Pod a rule about other Pods, or may another Pod have a rule about it? */
  concerns({ metadata, spec }: Pod): boolean {
    this.#repellers ??= this.#findRepellers();
    const hasRules = spec?.affinity?.podAffinity || spec?.affinity?.podAntiAffinity || spec?.topologySpreadConstraints;
    return Boolean(hasRules) || this.#repellers.has(metadata.namespace) || this.#repellers.has(undefined);
  }

  /** The filters for a new Pod. They are valid until a Pod moves. */
  filtersFor(pod: Pod): readonly Filter[] {
    return [...this.#spread(pod), ...this.#affinity(pod), ...this.#antiAffinity(pod)];
  }

  #affinity(pod: Pod): readonly Filter[] {
    const terms = affinityOf(pod);
    const selections = terms.map(term => this.#selectionOf(term, pod));
    const matchesAll = (other: Pod): boolean => selections.every(({ includes }) => includes(other));
    const partners = selections[0]?.members().filter(other => matchesAll(other.pod)) ?? [];
    const wanted = terms.map(({ topologyKey: key = '' }) => ({ key, domains: domainsOf(partners, key) }));
    const mayBeFirst = wanted.every(({ domains }) => domains.size === 0) && matchesAll(pod);
    return wanted.map(({ key, domains }) => {
      const obstacle: Obstacle = { rule: 'affinity', text: `no Pod that the Pod affinity by ${key} needs` };
      return node => {
        const domain = domainOf(node, key);
        return domain !== undefined && (mayBeFirst || domains.has(domain)) ? undefined : obstacle;
      };
    });
  }

  #antiAffinity(pod: Pod): readonly Filter[] {
    const avoid = (pods: readonly PodInfo[], key: string, text: string): Filter => {
      const [domains, obstacle] = [domainsOf(pods, key), { rule: 'anti-affinity', text } as const];
      return node => (domains.has(domainOf(node, key)) ? obstacle : undefined);
    };
    const filters = antiAffinityOf(pod).map(term => {
      const { topologyKey: key = '' } = term;
      return avoid(this.#selectionOf(term, pod).members(), key, `Pod anti-affinity by ${key}`);
    });
    this.#repellers ??= this.#findRepellers();
    for (const namespace of [pod.metadata.namespace, undefined])
      for (const { selection, topologyKey, pods } of this.#repellers.get(namespace)?.values() ?? [])
        if (pods[0] && selection.includes(pod))
          filters.push(avoid(pods, topologyKey, `Pod anti-affinity of ${formatRef(controllerOf(pods[0].pod))}`));
    return filters;
  }

  #findRepellers(): Map<string | undefined, Map<string, Repellers>> {
    const all = new Map<string | undefined, Map<string, Repellers>>();
    for (const info of this.#model.pods)
      for (const term of antiAffinityOf(info.pod)) {
        const namespace = term.namespaces?.length || term.namespaceSelector ? undefined : info.pod.metadata.namespace;
        const byTerm = all.get(namespace) ?? new Map<string, Repellers>();
        const key = keyOf(term, info.pod);
        const { topologyKey = '' } = term;
        const group = byTerm.get(key) ?? { selection: this.#selectionOf(term, info.pod), topologyKey, pods: [] };
        group.pods.push(info);
        all.set(namespace, byTerm.set(key, group));
      }
    return all;
  }

  /** A cordoned or lost Node stays a domain, unless the constraint honors taints. */
  #spread(pod: Pod): readonly Filter[] {
    const constraints = hardSpreadOf(pod);
    const keys = constraints.map(({ topologyKey = '' }) => topologyKey);
    return constraints.map(constraint => {
      const { topologyKey: key = '', maxSkew = 1, minDomains = 1, nodeAffinityPolicy, nodeTaintsPolicy } = constraint;
      const counts = (node: NodeInfo): boolean =>
        keys.every(each => domainOf(node, each) !== undefined) &&
        (nodeAffinityPolicy === 'Ignore' || allowsNode(pod, node.node)) &&
        (nodeTaintsPolicy !== 'Honor' || (!node.change && untolerated(pod, node.node).length === 0));
      const eligible = new Set(this.#model.nodes.filter(counts));
      const byDomain = new Map([...eligible].map(node => [domainOf(node, key), 0]));
      const selection = this.#selectionOf(constraint, pod);
      // An empty selector counts no Pod here, unlike everywhere else.
      const isEmpty = !Object.values(selectorOf(constraint, pod) ?? {}).some(
        part => Object.keys(part ?? {}).length > 0,
      );
      for (const { node, pod: other } of isEmpty ? [] : selection.members())
        if (node && eligible.has(node) && !isBeingDeleted(other))
          byDomain.set(domainOf(node, key), (byDomain.get(domainOf(node, key)) ?? 0) + 1);
      const least = byDomain.size < minDomains ? 0 : Math.min(...byDomain.values());
      const most = least + maxSkew - (selection.includes(pod) ? 1 : 0);
      const obstacle: Obstacle = { rule: 'spread', text: `topology spread by ${key} with maxSkew ${maxSkew}` };
      return node => {
        const domain = domainOf(node, key);
        return domain === undefined || (byDomain.get(domain) ?? 0) > most ? obstacle : undefined;
      };
    });
  }

  #selectionOf(term: AffinityTerm, owner: Pod): PodSelection {
    const key = keyOf(term, owner);
    const known = this.#selections.get(key);
    if (known) return known;
    const { namespaces = [], namespaceSelector } = term;
    const named = namespaces.length > 0 || namespaceSelector ? namespaces : [owner.metadata.namespace];
    const isMeant = (namespace = ''): boolean =>
      named.includes(namespace) ||
      (namespaceSelector !== undefined &&
        matches(namespaceSelector as LabelSelector, this.#labelsOfNamespace(namespace)));
    const selector = selectorOf(term, owner);
    const hasLabels = ({ metadata }: Pod): boolean => selector !== undefined && matches(selector, metadata.labels);
    let members: readonly PodInfo[] | undefined;
    const selection: PodSelection = {
      includes: pod => hasLabels(pod) && isMeant(pod.metadata.namespace),
      members: () => {
        members ??= [...this.#model.namespaces].flatMap(([namespace, pods]) =>
          isMeant(namespace) ? pods.filter(({ pod }) => hasLabels(pod)) : [],
        );
        return members;
      },
    };
    this.#selections.set(key, selection);
    return selection;
  }
}

/** Equal for two terms that mean the same Pods. */
const keyOf = (term: AffinityTerm, { metadata: { namespace, labels } }: Pod): string =>
  `${namespace} ${jsonOf(term)} ${[...(term.matchLabelKeys ?? []), ...(term.mismatchLabelKeys ?? [])].map(key => labels?.[key])}`;

/** The selector of a term, with the labels that the term takes from its Pod. Undefined: the term means no Pod. */
function selectorOf(term: AffinityTerm, { metadata: { labels = {} } }: Pod): LabelSelector | undefined {
  const selector = term.labelSelector as LabelSelector | undefined;
  const taken = (operator: string, keys: readonly string[] = []) =>
    keys.filter(key => Object.hasOwn(labels, key)).map(key => ({ key, operator, values: [labels[key] ?? ''] }));
  const added = [...taken('In', term.matchLabelKeys), ...taken('NotIn', term.mismatchLabelKeys)];
  return selector && { ...selector, matchExpressions: [...(selector.matchExpressions ?? []), ...added] };
}
