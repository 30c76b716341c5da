import { setTimeout as sleep } from 'node:timers/promises';
import type { Source } from '../evidence/source.ts';
import type { Table } from '../evidence/table.ts';
import { Cluster } from '../resources/cluster.ts';
import { formatRef } from '../resources/to-ref.ts';
import type { RunEvent } from '../results/event.ts';
import { awaited } from './awaited.ts';
import { blockingSoFar, isBlocked } from './blocking.ts';
import { Changes } from './changes.ts';
import type { Evidence } from './collect.ts';
import { affectedBy, type ExaminedCheck, examineInFull } from './examine.ts';
import { isAfterPin } from './exemptions.ts';
import { FindingTimes } from './finding-times.ts';
import { QuietParts } from './quiet-parts.ts';
import type { Registered } from './registry.ts';
import type { Clock, RunOptions } from './run-options.ts';
import { type NextLook, nextLook, uniqueById } from './settle.ts';

/** `began` is the time at which the run began to read. */
interface Times {
  readonly began: number;
  readonly deadline: number;
  readonly clock: Clock;
}

/** Milliseconds in which the requests for a proof leave, before checks keep the process busy. */
const timeToConnect = 150;

/** The pause between two looks grows if a look has to list again. `longestPause` is in milliseconds. */
const [growthOfPause, longestPause] = [1.5, 30_000];

/** How often a run tries to prove that its lists are current. */
const maxConfirmations = 3;

/** The options of a run, and what its looks share. */
interface LookOptions extends RunOptions {
  readonly evidence: Evidence;
  readonly signal: AbortSignal;
  readonly findingTimes: FindingTimes | undefined;
  /** Undefined if the run cannot look again. */
  readonly quietParts: QuietParts | undefined;
}

/** Call this function after the first lists were read. */
export function prepareLooks(options: RunOptions, evidence: Evidence): LookOptions {
  const { source, settle = 0, signal = new AbortController().signal } = options;
  // A recording cannot be read again. But the recording has the times at which its run saw the findings.
  const canWait = source.kind === 'live' && settle > 0;
  const findingTimes = canWait ? new FindingTimes(firstReadAt(evidence.tables)) : recordedTimes(source);
  evidence.findingTimes = findingTimes;
  return { ...options, evidence, signal, findingTimes, quietParts: canWait ? new QuietParts() : undefined };
}

/**
 * Returns the last examination of each check. While young problems can change a verdict, the run waits for a change or
 * for the end of a grace, and examines again.
 */
export async function* lookUntilSettled(
  first: readonly ExaminedCheck[],
  options: LookOptions,
  { began, deadline, clock }: Times,
  listsRead: () => Iterable<RunEvent>,
): AsyncGenerator<RunEvent, readonly ExaminedCheck[]> {
  const { evidence, failOn, source, signal, findingTimes: times } = options;
  const canWait = options.quietParts !== undefined;
  const looks = new Looks(first, options);
  const changes = new Changes(source);
  let [lookTook, pause, dueAt, failures] = [clock.now() - began, 0, Infinity, 0];
  try {
    while (!looks.isOver) {
      const timeLeft = deadline - clock.now();
      const canBlock = looks.examined.filter(({ entry }) => !isAfterPin(entry, options.pin));
      const next =
        canWait && times && timeLeft > 0 && nextLook(canBlock, times, evidence.tables, { failOn, timeLeft, pause });
      const blocking = next ? blockingSoFar(options, evidence, looks.examined) : undefined;
      if (!next || blocking?.isFinal) {
        // A run that is repeated until nothing blocks needs the proof only for its last round.
        const needsProof =
          evidence.lagging.size > 0 && !(options.isRepeated && isBlocked(options, evidence, looks.examined));
        if (!needsProof || failures++ === maxConfirmations) break;
        if (await looks.again({ checks: [], resources: [], documents: [] }, 'confirm')) failures = 0;
        else await clock.sleep(1_000, signal).catch(() => {});
        if (!looks.isOver) yield* listsRead();
        continue;
      }
      yield {
        type: 'settle',
        unsettled: next.unsettled,
        until: new Date(deadline).toISOString(),
        on: awaited(options, evidence, looks.examined),
        blocks: blocking?.findings.map(({ on, text }) => `${formatRef(on)}: ${text}`) ?? [],
      };
      evidence.watch();
      // A look that took long has put load on the API server, or on this machine.
      dueAt = Math.min(dueAt, clock.now() + Math.min(timeLeft, Math.max(next.wait, lookTook)));
      options.limit?.pause();
      const isChanged = await changes.wait(next, { dueAt, rest: Math.min(lookTook, 1_000), clock }, signal);
      options.limit?.resume();
      if (signal.aborted) break;

      const lookBegan = clock.now();
      const isDue = !isChanged || lookBegan >= dueAt;
      if (isDue && evidence.causesLoad(next.resources))
        pause = Math.min(longestPause, Math.max(pause, 2_000) * growthOfPause);
      if (isDue) dueAt = Infinity;
      await looks.again(next, isDue ? 'due' : 'early');
      lookTook = clock.now() - lookBegan;
      if (!looks.isOver) yield* listsRead();
    }
  } finally {
    changes.stop();
  }
  return looks.examined;
}

/** The looks of a run at its evidence, and the latest examination of each check. */
class Looks {
  readonly #options: LookOptions;
  readonly #latest = new Map<string, ExaminedCheck>();

  constructor(first: readonly ExaminedCheck[], options: LookOptions) {
    this.#options = options;
    this.#keep(first);
  }

  get isOver(): boolean {
    return this.#options.signal.aborted || this.#options.limit?.reached !== undefined;
  }

  /** Returns the latest examination of each check, in the order of the plan. */
  get examined(): readonly ExaminedCheck[] {
    return this.#options.plan.selected.flatMap(({ id }) => this.#latest.get(id) ?? []);
  }

  /**
   * Looks again. Returns false if the evidence could not be read, so that the look before stays.
   *
   * - `early`: something has changed. Only watched lists are read, and only checks with a problem are examined.
   * - `due`: the pause is over. Other lists and documents are read too, and the look can confirm a finding.
   * - `confirm`: the run is about to end. Each watch has to prove that it has missed nothing.
   */
  async again(
    open: Pick<NextLook, 'checks' | 'resources' | 'documents'>,
    kind: 'early' | 'due' | 'confirm',
  ): Promise<boolean> {
    const { evidence } = this.#options;
    const { resources, documents } = kind === 'due' ? open : { resources: [], documents: [] };
    const watched = [...evidence.watched, ...(kind === 'confirm' ? evidence.lagging : [])];
    const hasClock = watched.length > 0 && evidence.tables.some(({ resource }) => resource.id === Cluster.id);
    const read = { resources: uniqueById([...resources, ...watched, ...(hasClock ? [Cluster] : [])]), documents };
    // All verdicts of a report rest on the same evidence. So checks without a problem are examined again too.
    const candidates = kind === 'early' ? open.checks : this.#options.plan.selected;
    const affected = (): readonly Registered[] => affectedBy(read, candidates, evidence);
    const examine = (): Promise<readonly ExaminedCheck[]> => examineInFull(affected(), this.#options);
    const restore = evidence.checkpoint();
    // The proof takes a second. What is examined in this time need not be examined afterwards.
    const meanwhile = kind === 'confirm' ? sleep(timeToConnect).then(examine) : undefined;
    const lists = await evidence.readAgain(read.resources, kind !== 'confirm');
    await meanwhile;
    const isNew = (await evidence.accept(lists, documents)) && !this.isOver;
    if (isNew && kind === 'due') evidence.findingTimes?.beginLook(affected().map(({ id }) => id));
    const examined = isNew ? await examine() : ((await meanwhile) ?? []);
    // A look that is cut short has gaps instead of verdicts. The look before it is better.
    if (this.isOver) restore();
    else this.#keep(examined);
    return isNew;
  }

  #keep(examined: readonly ExaminedCheck[]): void {
    for (const check of examined) this.#latest.set(check.entry.id, check);
  }
}

/** The times at which a recorded run saw its findings. Undefined if that run looked only once. */
const recordedTimes = ({ sightings }: Source): FindingTimes | undefined =>
  sightings && new FindingTimes(sightings.began, sightings.seen);

/** When the first list was read, by the server's clock. If all lists were refused, the time is -Infinity. */
function firstReadAt(tables: readonly Table[]): number {
  const times = tables.map(({ at }) => at.from).filter(Number.isFinite);
  return times.length > 0 ? Math.min(...times) : Number.NEGATIVE_INFINITY;
}
