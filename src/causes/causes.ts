import { groupBy } from '../group-by.ts';
import { formatRef } from '../resources/to-ref.ts';
import { type Cause, type Explained, type Relation, relations } from '../results/cause.ts';
import { layerOf, layerRank } from '../results/layer.ts';
import type { ClusterObjects, FindingPlace } from './place.ts';
import { PlaceIndex } from './place-index.ts';
import { type CausedBy, placeAtEndOf, type Route, routesFrom } from './routes.ts';

/** A finding on one object. The findings on the Pods of one controller have the same id. */
export interface PlacedFinding {
  /** The id of the finding. */
  readonly finding: string;
  readonly check: string;
  /** When the problem began (RFC 3339). Undefined if not known. */
  readonly since?: string | undefined;
  /** True if `since` is only the latest sign of the problem, such as the last of many crashes. */
  readonly recurs?: boolean;
  /**
   * When a controller created the Pod of the finding, or the youngest related Pod (RFC 3339). An earlier Pod may have had
   * the same problem. Undefined: the finding has no such Pod.
   */
  readonly podCreated?: string | undefined;
  /** The problem has no effect yet, so the finding explains no other. */
  readonly isWarning?: boolean;
  readonly place: FindingPlace;
  /** Checks that cannot explain this finding, although they explain other findings of its check. */
  readonly notCausedBy?: readonly string[] | undefined;
  /**
   * True if DNS or the network of the cluster depends on the object, such as a Pod of CoreDNS. If this Pod crashes, DNS
   * fails in the whole cluster. So the failure of DNS is an effect of the crash, and never its cause.
   */
  readonly isNeededByOtherPods: boolean;
}

export interface CauseContext {
  /** The checks that can explain findings of this check. */
  readonly causedBy: (check: string) => CausedBy | undefined;
  /** Did the check run, without gaps and undecided objects? */
  readonly sawEverything: (check: string) => boolean;
  readonly objects: ClusterObjects;
  /** A number for the order of causes. The most urgent finding has the lowest number. */
  readonly urgency: (finding: string) => number;
}

/**
 * Kubernetes notices some problems late. So a cause can seem to begin after its effect, at most by this many
 * milliseconds.
 */
const longestDelay = 60_000;
/** A Pod that has ended explains only problems of its workload that begin within this many milliseconds. */
const timeToReplace = 300_000;
/**
 * How many possible causes are kept for each finding and route. One is not enough, because that cause may itself be an
 * effect of the finding.
 */
const maxCandidates = 5;
/** How many other causes are named beside the chosen cause of a finding. */
const maxOtherCauses = 5;
/** Layers that fail in the whole cluster if certain Pods fail, such as the Pods of cluster DNS. */
const layersThatNeedPods = new Set(['dns', 'network', 'service', 'kube-proxy']);

/** One finding that may explain another finding. */
interface PossibleExplanation {
  /** The ids of the two findings. */
  readonly effect: string;
  readonly cause: string;
  /** The widest relation on the way from the cause to the effect. */
  readonly relation: Relation;
  /** The incomplete checks between cause and effect, in this order. */
  readonly via: readonly string[];
  /** The cause seems to have begun after the effect. */
  readonly isLate: boolean;
}

/** A `PlacedFinding` that is also its own place, and has its begin as a number. This form is faster to compare. */
interface PossibleCause extends FindingPlace {
  readonly finding: string;
  readonly check: string;
  /** Milliseconds since the epoch. Infinity if not known. */
  readonly began: number;
  readonly recurs: boolean;
  readonly podCreated?: string | undefined;
  readonly isWarning?: boolean;
  readonly notCausedBy: readonly string[];
  readonly isNeededByOtherPods: boolean;
}

/** Compares two findings by their ids. */
type Comparison = (a: string, b: string) => number;

/**
 * Explains findings by other findings. Each finding gets at most one cause. If several causes are possible, these rules
 * choose, in this order:
 * - the fewest incomplete checks between cause and effect
 * - a cause that began in time
 * - the narrowest relation, such as `same-object`
 * - the earliest begin
 * - the lowest layer, such as `node` before `service`
 * - the id
 *
 * A finding never explains its own cause. Causes never change the gate.
 */
export function causes(placed: readonly PlacedFinding[], context: CauseContext): readonly Cause[] {
  const findings = placed.map(toPossibleCause);
  const checkOf = new Map(findings.map(({ finding, check }) => [finding, check]));
  const layer = (finding: string): number => layerRank(checkOf.get(finding) ?? '');
  const earliestFirst = compareByBegin(findings, layer);
  const bestFirst = possibleExplanations(findings, earliestFirst, context).toSorted(
    (a, b) =>
      a.via.length - b.via.length ||
      Number(a.isLate) - Number(b.isLate) ||
      widthOf(a.relation) - widthOf(b.relation) ||
      earliestFirst(a.cause, b.cause) ||
      compare(a.effect, b.effect),
  );
  const declared = new ChosenExplanations(bestFirst, earliestFirst);
  const repeats = repeatsOnOtherNodes(
    findings.filter(({ finding }) => !declared.isExplained(finding)),
    earliestFirst,
  );
  const chosen = repeats.length === 0 ? declared : new ChosenExplanations([...bestFirst, ...repeats], earliestFirst);

  const unexplained = [...checkOf.keys()].filter(finding => !chosen.isExplained(finding));
  return unexplained
    .map(finding => {
      const explains = chosen.effectsOf(finding);
      const cause: Cause = { finding, explains, possibly: [...new Set(explains.flatMap(({ via }) => via))] };
      // A cause is as urgent as the most urgent finding that it explains.
      const urgencies = explains.map(effect => context.urgency(effect.finding));
      return { cause, urgency: urgencies.reduce((a, b) => Math.min(a, b), context.urgency(finding)) };
    })
    .toSorted(
      (a, b) =>
        a.urgency - b.urgency ||
        b.cause.explains.length - a.cause.explains.length ||
        layer(a.cause.finding) - layer(b.cause.finding) ||
        compare(a.cause.finding, b.cause.finding),
    )
    .map(({ cause }) => cause);
}

/** If nothing else explains the same finding about a DaemonSet on several Nodes, the earliest stands for the others. */
function repeatsOnOtherNodes(
  unexplained: readonly PossibleCause[],
  earliestFirst: Comparison,
): readonly PossibleExplanation[] {
  const groups = groupBy(unexplained, idWithoutNode);
  return [...groups.values()].flatMap(group => {
    const [cause = '', ...effects] = [...new Set(group.map(({ finding }) => finding))].toSorted(earliestFirst);
    return effects.map(effect => ({ effect, cause, relation: 'owner', via: [], isLate: false }) as const);
  });
}

/** The id of a finding on a Pod of a DaemonSet, or on a Node that names a DaemonSet, without the Node. Other ids stay. */
function idWithoutNode({ finding, kind, nodes: [node], related = [] }: PossibleCause): string {
  if (kind === 'Pod') return finding.replace(` | ${node} | `, ' | ');
  const agent = kind === 'Node' ? related.find(ref => ref.kind === 'DaemonSet') : undefined;
  return agent ? finding.replace(` | Node ${node} | `, () => ` | Nodes of ${formatRef(agent)} | `) : finding;
}

function toPossibleCause({ place, since, recurs = false, notCausedBy = [], ...others }: PlacedFinding): PossibleCause {
  const began = Date.parse(since ?? '');
  return { ...place, ...others, recurs, notCausedBy, began: Number.isNaN(began) ? Number.POSITIVE_INFINITY : began };
}

/** Returns a function that compares findings by their begin, then by their layer, then by their id. */
function compareByBegin(findings: readonly PossibleCause[], layer: (finding: string) => number): Comparison {
  // Findings on the Pods of one controller have the same id. The earliest of them counts.
  const beganAt = new Map<string, number>();
  for (const { finding, began } of findings)
    beganAt.set(finding, Math.min(began, beganAt.get(finding) ?? Number.POSITIVE_INFINITY));
  return (a, b) => compare(beganAt.get(a) ?? 0, beganAt.get(b) ?? 0) || layer(a) - layer(b) || compare(a, b);
}

/** At most one explanation for each finding. The explanations form trees: each cause is above its effects. */
class ChosenExplanations {
  /** The chosen explanations, by the id of the explained finding. */
  readonly #chosen = new Map<string, PossibleExplanation>();
  readonly #chosenByCause: ReadonlyMap<string, readonly PossibleExplanation[]>;
  readonly #possibleByEffect: ReadonlyMap<string, readonly PossibleExplanation[]>;
  readonly #earliestFirst: Comparison;

  /**
   * Chooses the first possible explanation of each finding. An explanation is left out if the finding already explains
   * this cause, directly or through other findings.
   */
  constructor(possible: readonly PossibleExplanation[], earliestFirst: Comparison) {
    for (const explanation of possible) {
      const { effect, cause } = explanation;
      if (this.#chosen.has(effect) || this.#isInChain(effect, cause)) continue;
      this.#chosen.set(effect, explanation);
    }
    this.#chosenByCause = groupBy([...this.#chosen.values()], ({ cause }) => cause);
    this.#possibleByEffect = groupBy(possible, ({ effect }) => effect);
    this.#earliestFirst = earliestFirst;
  }

  isExplained(finding: string): boolean {
    return this.#chosen.has(finding);
  }

  /** All direct and indirect effects of a finding. Each effect follows its cause. */
  effectsOf(finding: string): readonly Explained[] {
    return (this.#chosenByCause.get(finding) ?? [])
      .toSorted((a, b) => this.#earliestFirst(a.effect, b.effect))
      .flatMap(({ effect, cause, relation, via }) => [
        { finding: effect, by: cause, relation, via, also: this.#otherCausesOf(effect) },
        ...this.effectsOf(effect),
      ]);
  }

  /** Other findings that explain the effect directly. Its chosen causes and its own effects are left out. */
  #otherCausesOf(effect: string): readonly string[] {
    const others = (this.#possibleByEffect.get(effect) ?? [])
      .filter(({ via }) => via.length === 0)
      .map(({ cause }) => cause)
      .filter(cause => !this.#isInChain(cause, effect) && !this.#isInChain(effect, cause));
    return [...new Set(others)].slice(0, maxOtherCauses);
  }

  /** Is `wanted` the finding itself, the cause of the finding, the cause of that cause, and so on? */
  #isInChain(wanted: string, finding: string): boolean {
    let current: string | undefined = finding;
    while (current !== undefined && current !== wanted) current = this.#chosen.get(current)?.cause;
    return current === wanted;
  }
}

/** Finds all pairs of findings in which one can explain the other. */
function possibleExplanations(
  findings: readonly PossibleCause[],
  earliestFirst: Comparison,
  { causedBy, sawEverything, objects }: CauseContext,
): readonly PossibleExplanation[] {
  const sorted = findings.toSorted((a, b) => earliestFirst(a.finding, b.finding));
  const byCheck = groupBy(sorted, ({ check }) => check);
  const places = new Map(
    [...byCheck].map(([check, found]) => [check, new PlaceIndex(found.filter(({ isWarning }) => !isWarning))]),
  );
  // Findings with the same id give equal explanations. Each explanation is kept once, by its text.
  const byText = new Map<string, PossibleExplanation>();
  for (const [check, effects] of byCheck)
    for (const route of routesFrom(check, causedBy, id => places.has(id), sawEverything)) {
      const causes = places.get(route.to);
      if (!causes) continue;
      for (const explanation of explanationsAlong(route, effects, causes, earliestFirst, objects))
        byText.set(JSON.stringify(explanation), explanation);
    }
  return [...byText.values()];
}

/** Explains the findings of one check (`effects`) by the findings at the end of a route (`causes`). */
function* explanationsAlong(
  route: Route,
  effects: readonly PossibleCause[],
  causes: PlaceIndex<PossibleCause>,
  earliestFirst: Comparison,
  objects: ClusterObjects,
): Generator<PossibleExplanation> {
  const relation = widestOf([...route.relationsToVia, route.lastRelation]);
  if (!relation) return;
  // A route leads from the effect to the cause. An explanation lists the checks from the cause to the effect.
  const via = route.via.toReversed();
  for (const effect of effects) {
    if (!canExplain(route, relation, effect)) continue;
    for (const [cause, isLate] of bestCauses(effect, { ...route, relation }, causes, earliestFirst, objects))
      yield { effect: effect.finding, cause, relation, via, isLate };
  }
}

/** Can the findings at the end of a route explain this finding? `relation` is the widest relation of the route. */
function canExplain(route: Route, relation: Relation, effect: PossibleCause): boolean {
  const checks = [...route.via, route.to];
  if (checks.some(check => effect.notCausedBy.includes(check))) return false;
  // If the finding names no other object, no check can have missed a finding on such an object.
  if (route.relationsToVia[0] === 'related' && effect.related?.length === 0) return false;
  if (relation !== 'cluster-wide' || !effect.isNeededByOtherPods) return true;
  // This finding may itself have broken DNS or the network of the whole cluster. So their failure does not explain it.
  return !checks.some(check => layersThatNeedPods.has(layerOf(check)));
}

/**
 * The ids of the findings at the end of a route that best explain the effect. The finding that began first is best. The
 * value says whether the finding began late.
 */
function bestCauses(
  effect: PossibleCause,
  route: Route & { readonly relation: Relation },
  causes: PlaceIndex<PossibleCause>,
  earliestFirst: Comparison,
  objects: ClusterObjects,
): ReadonlyMap<string, boolean> {
  const related = causes.related(route.lastRelation, placeAtEndOf(route, effect, objects));
  // `causes.all` is sorted already. Sorting thousands of findings again for each effect would take too long.
  const sorted = related === causes.all ? related : related.toSorted((a, b) => earliestFirst(a.finding, b.finding));
  const best = new Map<string, boolean>();
  for (const cause of sorted) {
    if (cause.finding === effect.finding || !fitsInTime(cause, effect, route.relation)) continue;
    best.set(cause.finding, best.get(cause.finding) !== false && isLate(cause, effect));
    if (best.size === maxCandidates) break;
  }
  return best;
}

/** Does the cause seem to have begun after its effect? If a time is not known, the answer is no. */
const isLate = (cause: PossibleCause, effect: PossibleCause): boolean =>
  !cause.recurs && Number.isFinite(cause.began) && cause.began - effect.began > longestDelay;

/**
 * Can the cause explain the effect, given when both began? A cause often looks younger than it is: somebody deletes the
 * broken Pod, or its first events expire. So a late cause still counts if its object is linked to the object of the effect,
 * or if its Pod is younger than the effect.
 */
function fitsInTime(cause: PossibleCause, effect: PossibleCause, relation: Relation): boolean {
  if (relation === 'predecessor') return !isLate(cause, effect) && effect.began - cause.began <= timeToReplace;
  const isLinked = widthOf(relation) <= widthOf('related');
  return isLinked || !isLate(cause, effect) || Date.parse(cause.podCreated ?? '') > effect.began;
}

/** The position of a relation in the list `relations`: 0 for the narrowest. */
const widthOf = (relation: Relation): number => relations.indexOf(relation);

/** Returns undefined if a plugin declares a relation that does not exist. */
const widestOf = (some: readonly Relation[]): Relation | undefined =>
  relations.findLast(relation => some.includes(relation));

const compare = <T extends string | number>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);
