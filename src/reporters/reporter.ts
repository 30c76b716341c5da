import type { RunEvent } from '../results/event.ts';

export interface ReporterOptions {
  readonly color: boolean;
  /** Columns of the terminal. Undefined if the output is not a terminal. */
  readonly width?: number | undefined;
  /** Lists everything, also what a short report only counts. */
  readonly verbose?: boolean | undefined;
}

/** A report format. Turns the events of a run into text, but neither prints the text nor changes the exit code. */
export type Reporter = (events: AsyncIterable<RunEvent>, options: ReporterOptions) => AsyncIterable<string>;
