import { plural } from '../../text/plural.ts';
import { type Markup, markup } from './markup.ts';

/** Rows in one section of the page. More rows would make the browser slow. */
export const maxRows = 500;

/** Says how many rows are left out of the page, and that the JSON report has them. Undefined: none are left out. */
export function leftOut(count: number, what: string): Markup | undefined {
  if (count <= 0) return undefined;
  const command = markup`<code>--reporter json=report.json</code>`;
  return markup`<p class="left-out">${plural(count, `more ${what}`)} left out of this page. The JSON report is complete: ${command}</p>`;
}

/**
 * Divides `most` rows among some lists. Returns one limit that holds for every list, and is never below 1. Short lists
 * leave their unused rows to the longer lists.
 *
 * @param lengths - The number of rows that each list has.
 */
export function fairShare(lengths: readonly number[], most: number): number {
  const ascending = lengths.toSorted((a, b) => a - b);
  let remaining = most;
  for (const [i, length] of ascending.entries()) {
    const share = Math.floor(remaining / (ascending.length - i));
    if (length > share) return Math.max(1, share);
    remaining -= length;
  }
  return Number.POSITIVE_INFINITY;
}
