import { groupBy } from '../group-by.ts';
import type { Explained } from '../results/cause.ts';
import { type BlockReason, blockReasonOfFinding } from '../results/gate.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { worst } from '../results/severity.ts';
import { plural } from '../text/plural.ts';
import type { WholeRun } from './whole-run.ts';

/** A finding with the result of its check. */
export interface TreeFinding {
  readonly result: CheckResult;
  readonly finding: Finding;
}

/** Findings of one check with the same message and the same cause, and the findings that they explain. */
export interface Branch {
  /** Incomplete checks between the cause and these findings. */
  readonly via: readonly string[];
  readonly findings: readonly [TreeFinding, ...TreeFinding[]];
  /** The findings that these findings explain. */
  readonly branches: readonly Branch[];
}

/** A cause with the findings that it explains. */
export interface CauseTree {
  readonly root: TreeFinding;
  readonly branches: readonly Branch[];
  /** The number of findings below the root. */
  readonly explained: number;
  /** The number of findings in other trees that the root explains as well. */
  readonly explainedElsewhere: number;
  /**
   * The most urgent finding of the tree. The cause is as bad as this finding. The finding can also be in the tree of
   * another cause, if both causes explain it: two cordoned Nodes explain why a Pod is unschedulable.
   */
  readonly worst: Finding;
}

/**
 * Arranges the findings of a run as trees, each with its cause on top. A finding without a known cause has its own
 * tree. Causes that explain the same finding follow each other.
 */
export function causeTrees(run: WholeRun): readonly CauseTree[] {
  const { checks, end } = run;
  const all = checks.flatMap(({ result }) => result.findings.map((finding): TreeFinding => ({ result, finding })));
  const byId = new Map(all.map(treeFinding => [treeFinding.finding.id, treeFinding]));
  const explained = end.causes.flatMap(({ explains }) => explains);
  const explainedIds = new Set(explained.map(({ finding }) => finding));
  const explainsOf = new Map(end.causes.map(({ finding, explains }) => [finding, explains]));
  const sharedEffects = groupBy(
    explained.flatMap(({ finding, also }) => also.map(cause => ({ cause, finding }))),
    ({ cause }) => cause,
  );

  // A cause is followed by the other causes of its effects.
  const idsInOrder = end.causes.flatMap(({ finding, explains }) => [finding, ...explains.flatMap(({ also }) => also)]);
  const rootIds = new Set(idsInOrder.filter(id => !explainedIds.has(id)));
  const roots = [...rootIds].flatMap(id => byId.get(id) ?? []);
  // In reports of old versions, some findings are in no cause.
  const others = all.filter(({ finding: { id } }) => !rootIds.has(id) && !explainedIds.has(id));
  return [...roots, ...others].map((root): CauseTree => {
    const { id } = root.finding;
    const explains = explainsOf.get(id) ?? [];
    const shared = sharedEffects.get(id) ?? [];
    const effects = [...explains, ...shared].flatMap(({ finding }) => byId.get(finding) ?? []);
    const branches = branchesBelow(
      [id],
      groupBy(explains, ({ by }) => by),
      byId,
    );
    const counts = { explained: explains.length, explainedElsewhere: shared.length };
    return { root, branches, ...counts, worst: mostUrgent([root, ...effects], run) };
  });
}

/**
 * The worst finding that blocks. If there is none, the worst finding that blocks until its grace is over. If nothing
 * blocks, the worst finding.
 */
function mostUrgent([root, ...effects]: readonly [TreeFinding, ...TreeFinding[]], { start }: WholeRun): Finding {
  const all = [root, ...effects].map(({ finding }) => finding);
  const blocking = (reason: BlockReason): readonly Finding[] =>
    all.filter(finding => blockReasonOfFinding(finding, start.failOn, start.failOnNew) === reason);
  const candidates = [blocking('finding'), blocking('could-not-tell'), all].find(({ length }) => length > 0) ?? all;
  const severity = worst(candidates.map(finding => finding.severity));
  return candidates.find(finding => finding.severity === severity) ?? root.finding;
}

/** Causes with the same message are shown as one group, if there are more than this. */
const maxAlike = 3;

/** Causes that one message describes, such as 60 Deployments with the same image that cannot be pulled. */
export interface CauseGroup {
  readonly first: CauseTree;
  /** Empty if there are only a few causes like the first. Each of them then has a group of its own. */
  readonly others: readonly CauseTree[];
}

/** Groups causes with the same message and the same severity. */
export function groupAlike(trees: readonly CauseTree[]): readonly CauseGroup[] {
  const groups = groupBy(trees, ({ root: { result, finding }, worst }) =>
    JSON.stringify([result.check.id, finding.message, worst.severity, worst.state, !worst.waiver, worst.novelty]),
  );
  return [...groups.values()].flatMap(([first, ...others]): readonly CauseGroup[] => {
    if (!first) return [];
    const isLarge = others.length >= maxAlike;
    return isLarge ? [{ first, others }] : [first, ...others].map(tree => ({ first: tree, others: [] }));
  });
}

/**
 * The branches below some findings with one message. Equal consequences on different objects share a branch.
 *
 * @param causes - The ids of the findings.
 * @param effects - What each finding explains, by its id.
 */
function branchesBelow(
  causes: readonly string[],
  effects: ReadonlyMap<string, readonly Explained[]>,
  byId: ReadonlyMap<string, TreeFinding>,
): readonly Branch[] {
  const explained = causes
    .flatMap(cause => effects.get(cause) ?? [])
    .flatMap(({ finding, via }) => {
      const treeFinding = byId.get(finding);
      return treeFinding ? [{ ...treeFinding, via }] : [];
    });
  const groups = groupBy(explained, ({ result, finding, via }) =>
    JSON.stringify([via, result.check.id, finding.message]),
  );
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const ids = [first, ...others].map(({ finding }) => finding.id);
    return [{ via: first.via, findings: [first, ...others], branches: branchesBelow(ids, effects, byId) }];
  });
}

/** The numbers that every format states. Waived findings count too. */
export const totalsOf = (trees: readonly CauseTree[]): { readonly findings: number; readonly causes: number } => ({
  findings: trees.reduce((sum, { explained }) => sum + 1 + explained, 0),
  causes: trees.length,
});

/** Counts findings and causes: `12 findings, 3 causes`. If no finding explains another, only `12 findings`. */
export function countsOf(trees: readonly CauseTree[]): string {
  const { findings, causes } = totalsOf(trees);
  return `${plural(findings, 'finding')}${findings > causes ? `, ${plural(causes, 'cause')}` : ''}`;
}

/** Names each incomplete check above the branch: `possibly via node/not-ready, not examined`. */
export const possiblyVia = ({ via }: Branch, { checks }: WholeRun): readonly string[] =>
  via.map(check => {
    const ran = checks.some(({ result }) => result.check.id === check);
    return `possibly via ${check}, ${ran ? 'which could not be decided' : 'not examined'}`;
  });
