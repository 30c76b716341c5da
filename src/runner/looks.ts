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
import { type ExaminedCheck, examine } from './examine.ts';
import { isAfterPin } from './exemptions.ts';
import { FindingTimes } from './finding-times.ts';
import { QuietParts } from './quiet-parts.ts';
import type { Registered } from './registry.ts';
import type { Clock, RunOptions } from './run-options.ts';
import { type NextLook, nextLook, readsAnyOf, uniqueById } from './settle.ts';

/** `began` is the time at which the run began to read. */
interface Times {
  readonly began: number;
  readonly deadline: number;
  readonly clock: Clock;
}

/** Milliseconds in which the requests for a proof leave, before checks keep the process busy. */
const timeToConnect = 150;

/** Without watches, the pause between two looks grows by this factor, up to this many milliseconds. */
const [growthOfPause, longestPause] = [1.5, 30_000];

/** How often a run tries to prove that its lists are current. */
const maxConfirmations = 3;

/**
 * Examines all checks, and returns the last examination of each check. While young problems can change a verdict, the
 * run waits for a change or for the end of a grace, and examines again.
 */
export async function* examineUntilSettled(
  options: RunOptions,
  evidence: Evidence,
  { began, deadline, clock }: Times,
  listsRead: () => Iterable<RunEvent>,
): AsyncGenerator<RunEvent, readonly ExaminedCheck[]> {
  const { failOn, source, settle = 0 } = options;
  // A recording cannot be read again. But the recording has the times at which its run saw the findings.
  const canWait = source.kind === 'live' && settle > 0;
  const times = canWait ? new FindingTimes(firstReadAt(evidence.tables)) : recordedTimes(source);
  evidence.findingTimes = times;
  const looks = new Looks(options, evidence);
  await looks.first();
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
        else await clock.sleep(1_000, looks.signal).catch(() => {});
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
      const isChanged = await changes.wait(next, { dueAt, rest: Math.min(lookTook, 1_000), clock }, looks.signal);
      options.limit?.resume();
      if (looks.signal.aborted) break;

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
  readonly signal: AbortSignal;
  readonly #options: RunOptions;
  readonly #evidence: Evidence;
  readonly #latest = new Map<string, ExaminedCheck>();
  /** Undefined if the run cannot look again. */
  readonly #quietParts: QuietParts | undefined;

  constructor(options: RunOptions, evidence: Evidence) {
    this.signal = options.signal ?? new AbortController().signal;
    this.#options = options;
    this.#evidence = evidence;
    this.#quietParts = options.source.kind === 'live' && options.settle ? new QuietParts() : undefined;
  }

  get isOver(): boolean {
    return this.signal.aborted || this.#options.limit?.reached !== undefined;
  }

  /** In the order of the plan. */
  get examined(): readonly ExaminedCheck[] {
    return this.#options.plan.selected.flatMap(({ id }) => this.#latest.get(id) ?? []);
  }

  async first(): Promise<void> {
    this.#keep(await this.#examine(this.#options.plan.selected));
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
    const evidence = this.#evidence;
    const { resources, documents } = kind === 'due' ? open : { resources: [], documents: [] };
    const watched = [...evidence.watched, ...(kind === 'confirm' ? evidence.lagging : [])];
    const hasClock = watched.length > 0 && evidence.tables.some(({ resource }) => resource.id === Cluster.id);
    const read = { resources: uniqueById([...resources, ...watched, ...(hasClock ? [Cluster] : [])]), documents };
    // All verdicts of a report rest on the same evidence. So checks without a problem are examined again too.
    const candidates = kind === 'early' ? open.checks : this.#options.plan.selected;
    const affected = (): readonly Registered[] =>
      candidates.filter(({ check }) => readsAnyOf(check, read, evidence.reader));
    const restore = evidence.checkpoint();
    // The proof takes a second. What is examined in this time need not be examined afterwards.
    const meanwhile = kind === 'confirm' ? sleep(timeToConnect).then(() => this.#examine(affected())) : undefined;
    const lists = await evidence.readAgain(read.resources, kind !== 'confirm');
    await meanwhile;
    const isNew = (await evidence.accept(lists, documents)) && !this.isOver;
    if (isNew && kind === 'due') evidence.findingTimes?.beginLook(affected().map(({ id }) => id));
    const examined = isNew ? await this.#examine(affected()) : ((await meanwhile) ?? []);
    // A look that is cut short has gaps instead of verdicts. The look before it is better.
    if (this.isOver) restore();
    else this.#keep(examined);
    return isNew;
  }

  #keep(examined: readonly ExaminedCheck[]): void {
    for (const check of examined) this.#latest.set(check.entry.id, check);
  }

  /** If checks miss the objects of other namespaces, these are listed, and the checks are examined again. */
  async #examine(checks: readonly Registered[]): Promise<readonly ExaminedCheck[]> {
    const evidence = this.#evidence;
    const { findingTimes } = evidence;
    const options = { ...this.#options, evidence, signal: this.signal, findingTimes, quietParts: this.#quietParts };
    const examined: ExaminedCheck[] = [];
    for await (const check of examine(checks, options)) examined.push(check);
    const resources = await evidence.listMissed();
    const affected = checks.filter(({ check }) => readsAnyOf(check, { resources, documents: [] }, evidence.reader));
    return resources.length > 0 ? [...examined, ...(await this.#examine(affected))] : examined;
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
