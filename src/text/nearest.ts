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

/**
 * The existing name that a misspelt name stands for. A command can use the answer, so the rule is strict: exactly one name
 * differs in a letter or two, in case or in separators. Names that differ in a number, such as `db-1` and `db-2`, are
 * different things.
 */
export function misspelt(name: string, existing: readonly string[]): string | undefined {
  const letters = (text: string): string => text.toLowerCase().replace(/[-_.]/g, '');
  const digits = (text: string): string => text.replace(/\D/g, '');
  const isSimilar = (other: string): boolean => {
    const [a, b] = [letters(name), letters(other)];
    const shortest = Math.min(a.length, b.length);
    const mayBeSwapped = shortest >= 3 && sortedLetters(a) === sortedLetters(b);
    const most = shortest >= 10 || mayBeSwapped ? 2 : Number(shortest >= 3);
    // In `cache-a` and `cache-b`, the letter counts like a number.
    const isNumbered = /[-_.][a-z]$/i.test(name) && name.slice(0, -1) === other.slice(0, -1);
    return other !== name && digits(a) === digits(b) && !isNumbered && distance(a, b) <= most;
  };
  const similar = [...new Set(existing)].filter(isSimilar);
  return similar.length === 1 ? similar[0] : undefined;
}
