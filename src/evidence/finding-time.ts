import type { Interval } from './interval.ts';

/** When a run saw one finding. */
export interface FindingTime {
  /** The first look that saw the finding. All later looks saw the finding too. */
  readonly first: Interval;
  readonly looks: number;
}

/** The times of all findings, as a recording keeps them. */
export interface RecordedFindingTimes {
  /** When the run began to read, by the server's clock, milliseconds since the epoch. */
  readonly began: number;
  /** By id of the finding. */
  readonly seen: Readonly<Record<string, FindingTime>>;
}
