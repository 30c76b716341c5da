import { Parser, type Result } from 'tap-parser';
import { stringify } from 'yaml';

export interface Results {
  passed: number;
  /** The name and the details of each failed assertion. */
  readonly failures: string[];
  /** What tests that were left out need. */
  readonly leftOut: string[];
}

/** Counts the assertions in the TAP of a process. */
export function resultsOf(tap: string): Results {
  const results: Results = { passed: 0, failures: [], leftOut: [] };
  const listen = (parser: Parser): void => {
    /** The number of failures before the subtest that the next assertion sums up. */
    let failuresBefore: number | undefined;
    parser.on('child', child => {
      failuresBefore = results.failures.length;
      listen(child);
    });
    parser.on('comment', comment => {
      if (comment.includes('left out: ')) results.leftOut.push(comment.replace(/^\s*# /, '').trimEnd());
    });
    parser.on('assert', result => {
      // A subtest can also fail after its last assertion.
      const isExplained = failuresBefore !== undefined && results.failures.length > failuresBefore;
      if (!result.ok && !isExplained) results.failures.push(describe(result));
      if (result.ok && !result.skip && failuresBefore === undefined) results.passed++;
      failuresBefore = undefined;
    });
  };
  const parser = new Parser();
  listen(parser);
  parser.end(tap);
  return results;
}

/** Names and details can contain a whole report, so both are shortened. */
function describe({ fullname, name, diag }: Result): string {
  const title = (fullname || name).replace(/\s+/g, ' ');
  const { source: _, ...details } = diag ?? {};
  return [
    `not ok: ${title.length <= 1_000 ? title : `${title.slice(0, 300)} ... ${title.slice(-700)}`}`,
    ...stringify(details).trimEnd().split('\n').slice(0, 60),
  ].join('\n  ');
}
