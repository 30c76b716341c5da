import { type AnyDocument, isDocument } from '../documents/document.ts';
import { lastReadAt, type Table } from '../evidence/table.ts';
import { type AnyResource, kindOf } from '../resources/resource.ts';
import type { GapReason } from '../results/gap.ts';
import { reaches, type Threshold } from '../results/severity.ts';
import type { AnyCheck } from '../sdk/check.ts';
import type { Examination, ObjectFinding } from './examination.ts';
import type { ExaminedCheck } from './examine.ts';
import type { FindingTimes } from './finding-times.ts';
import { documentsOf, enrichesOf, readsOf } from './plan.ts';
import type { Registered } from './registry.ts';
import { worstOf } from './report.ts';

/**
 * Milliseconds between two looks. Within a shorter time, little changes. After a longer time, the run would notice too
 * late that a problem has passed.
 */
const shortestWait = 2_000;
const longestWait = 15_000;

/** When to look again, and what to read again. */
export interface NextLook {
  /** Milliseconds until the next look. */
  readonly wait: number;
  /** The checks whose verdict can still change. */
  readonly checks: readonly Registered[];
  /** The resources and documents to read again, because a verdict that can still change depends on them. */
  readonly resources: readonly AnyResource[];
  readonly documents: readonly AnyDocument[];
  readonly unsettled: number;
  /** The namespaces of the open problems. Undefined stands for a problem without a namespace. */
  readonly namespaces: ReadonlySet<string | undefined>;
}

/** What decides when to look again. */
interface LookOptions {
  readonly failOn: Threshold;
  /** How long the run can still wait, milliseconds. */
  readonly timeLeft: number;
  /** The least pause, milliseconds. */
  readonly pause: number;
}

/** Plans the next look. Undefined if another look can change no verdict. */
export function nextLook(
  examined: readonly ExaminedCheck[],
  times: FindingTimes,
  tables: readonly Table[],
  { failOn, timeLeft, pause }: LookOptions,
): NextLook | undefined {
  const open = openChecks(examined, times, tables, { failOn, timeLeft });
  if (open.length === 0) return undefined;
  const unsettled = open.flatMap(({ examination }) =>
    examination.reported.filter(({ state }) => state === 'unsettled'),
  );
  const forUnless = open.flatMap(({ entry, examination }) =>
    examination.reported.some(({ mayBeMeant }) => mayBeMeant) ? enrichesOf(entry.check) : [],
  );
  const listed = tables.flatMap(({ resource }) => (forUnless.some(({ id }) => id === resource.id) ? resource : []));
  const declared = open.flatMap(({ entry }) => readsOf(entry.check)).filter(({ family }) => !family);
  const resources = uniqueById([...declared, ...listed, ...customKindsOf(open, tables)]);
  const documents = uniqueById([
    ...open.flatMap(({ entry }) => documentsOf(entry.check)),
    ...forUnless.filter(isDocument),
  ]);

  const idsOfResources = new Set(resources.map(({ id }) => id));
  const lastReads = tables.filter(({ resource }) => idsOfResources.has(resource.id)).map(({ at }) => at.from);
  const serverTime = Math.max(...lastReads.filter(Number.isFinite));
  /** The times at which a verdict can change. The next look comes after the first of them. */
  const decisionTimes = [
    ...unsettled.map(({ settles }) => settles ?? serverTime),
    ...open.flatMap(({ examination }) => examination.decisionTimes),
  ];
  return {
    wait: waitFor(Math.min(...decisionTimes) - serverTime, { timeLeft, pause }),
    checks: open.map(({ entry }) => entry),
    resources,
    documents,
    unsettled: unsettled.length,
    namespaces: new Set(
      [
        ...unsettled.map(({ on }) => on),
        ...open.flatMap(({ examination }) => [...examination.undecided.values()].flat()),
      ].map(({ namespace }) => namespace),
    ),
  };
}

/** Of a family, only the kinds with a young problem or an undecided object are read again. */
function customKindsOf(open: readonly ExaminedCheck[], tables: readonly Table[]): readonly AnyResource[] {
  const kinds = new Set(
    open
      .filter(({ entry }) => readsOf(entry.check).some(({ family }) => family))
      .flatMap(({ examination: { reported, undecided } }) => [
        ...reported.filter(({ state }) => state === 'unsettled').map(({ on }) => on),
        ...[...undecided.values()].flat(),
      ])
      .map(({ kind }) => kind),
  );
  return tables.map(({ resource }) => resource).filter(resource => resource.custom && kinds.has(kindOf(resource)));
}

/** How long to wait if the next verdict can change in `untilDecision` milliseconds. */
function waitFor(untilDecision: number, { timeLeft, pause }: Omit<LookOptions, 'failOn'>): number {
  // Timestamps of the API have whole seconds. One second more makes sure that the grace is over.
  const wanted = Number.isFinite(untilDecision) ? untilDecision + 1_000 : shortestWait;
  const wait = Math.max(shortestWait, pause, Math.min(longestWait, wanted));
  return Math.max(0, Math.min(wait, timeLeft));
}

/** The checks whose verdict can change before the run stops waiting. */
function openChecks(
  examined: readonly ExaminedCheck[],
  times: FindingTimes,
  tables: readonly Table[],
  { failOn, timeLeft }: Omit<LookOptions, 'pause'>,
): readonly ExaminedCheck[] {
  // Findings settle by the server's clock. The newest list shows the time of that clock.
  const serverTime = lastReadAt(tables);
  const deadline = serverTime + timeLeft;
  return examined.filter(({ entry, examination }) => {
    if (examination.error !== undefined) return false;
    const looks = times.looksOf(entry.id);
    if (canDecideObjects(examination, looks, deadline)) return true;
    if (looks < maxLooksForGap && mayCloseGap(entry.check, examination, failOn)) return true;
    return examination.reported.some(finding => isWorthWaiting(finding, failOn, deadline));
  });
}

/**
 * Can another look decide an undecided object of the check? After the first look, the run always tries once more. After
 * later looks, the run tries only if the check named a time before the deadline.
 */
const canDecideObjects = ({ canDecideLater, decisionTimes }: Examination, looks: number, deadline: number): boolean =>
  canDecideLater && (looks === 1 || decisionTimes.some(time => time <= deadline));

/** How often a run tries to read a document. */
const maxLooksForGap = 4;

/** A Pod that starts or ends gives such answers for its log. So does a kubelet that has just started. */
const passingReasons: ReadonlySet<GapReason> = new Set(['not-served', 'server-error', 'malformed', 'unreachable']);

/** Does the check block because of a document that may be readable in a moment? */
const mayCloseGap = (check: AnyCheck, { gaps }: Examination, failOn: Threshold): boolean =>
  reaches(worstOf(check), failOn) &&
  gaps.some(
    ({ of, reason }) =>
      passingReasons.has(reason) && documentsOf(check).some(({ id, request }) => id === of && request),
  );

/**
 * Should the run wait for this finding? Yes, if the finding settles before the deadline. A finding that settles later
 * can still disappear before the deadline. The run waits for that only if the finding would block. The same holds for a
 * finding that is only suspected.
 */
const isWorthWaiting = (
  { confidence, state, severity, settles = 0 }: ObjectFinding,
  failOn: Threshold,
  deadline: number,
): boolean =>
  state === 'unsettled' && ((confidence === 'confirmed' && settles <= deadline) || reaches(severity, failOn));

export const uniqueById = <T extends { readonly id: string }>(items: readonly T[]): readonly T[] => [
  ...new Map(items.map(item => [item.id, item])).values(),
];
