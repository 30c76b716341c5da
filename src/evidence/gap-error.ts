import type { Gap } from '../results/gap.ts';

/** Thrown if a check reads evidence that was not seen in full. Ends the examination of the object as inconclusive. */
export class GapError extends Error {
  override readonly name = 'GapError';
  readonly gap: Gap;
  constructor(gap: Gap) {
    // A run can meet thousands of gaps, and nobody reads their stacks.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(gap.detail);
    Error.stackTraceLimit = stackTraceLimit;
    this.gap = gap;
  }
}

/** Learns about the gaps that one examination reads. */
export interface GapObserver {
  /** Called for every gap, even if the check catches the error. */
  readonly touched: (gap: Gap) => void;
  /** Masked values that the check may read: `ConfigMap kube-system/coredns data.Corefile`. */
  readonly keeps: ReadonlySet<string>;
}

/**
 * The observer of the current examination. This is a variable, because getters of hidden fields have no parameters and
 * still have to find the observer.
 */
let current: GapObserver | undefined;

/** From now on, tells this observer about every gap. Returns the previous observer. */
export function setObserver(observer: GapObserver | undefined): GapObserver | undefined {
  const previous = current;
  current = observer;
  return previous;
}

/** Runs `work`, and tells the observer about every gap that `work` reads. */
export function observeGaps<T>(observer: GapObserver, work: () => T): T {
  const previous = setObserver(observer);
  try {
    return work();
  } finally {
    setObserver(previous);
  }
}

/** Tells the current observer about a gap, and throws. */
export function throwGap(gap: Gap): never {
  current?.touched(gap);
  throw new GapError(gap);
}

/** May the current check read this masked value, such as `ConfigMap kube-system/coredns data.Corefile`? */
export const isKept = (value: string): boolean => current?.keeps.has(value) ?? false;
