import { closest, distance } from 'fastest-levenshtein';

/**
 * The known name that the user most likely means. A name that begins or ends with the word comes first:
 * `workload/image` means `workload/image-pull-failure`. Otherwise, similar names differ in at most half of their letters.
 * Names with fewer than five letters differ in one letter, or in the order of the letters. Undefined: no known name is
 * similar.
 */
export function nearest(name: string, known: readonly string[]): string | undefined {
  if (known.length === 0 || name === '') return undefined;
  const completed = known.find(one => one.startsWith(name)) ?? known.find(one => one.endsWith(`/${name}`));
  if (completed !== undefined) return completed;
  const best = closest(name, known);
  const isShort = name.length < 5 && sortedLetters(name) !== sortedLetters(best);
  const maxDifferences = isShort ? 1 : Math.max(2, Math.floor(best.length / 2));
  return distance(name, best) <= maxDifferences ? best : undefined;
}

const sortedLetters = (text: string): string => Array.from(text).toSorted().join('');

/** Returns `; the nearest is node/not-ready` for the end of a sentence. Empty if no known name is similar. */
export function nearestHint(name: string, known: readonly string[]): string {
  const best = nearest(name, known);
  return best ? `; the nearest is ${best}` : '';
}
