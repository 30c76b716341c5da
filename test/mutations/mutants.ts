import { Instrumenter } from '@stryker-mutator/instrumenter';
import { parseDuration } from '../../src/text/duration.ts';

/** One small change to the source of a check. `start` and `end` are positions in the text. */
export interface Mutant {
  readonly file: string;
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

/** Mutators of Stryker that change texts and data, or that the type checker would refuse. */
const excludedMutations = [
  'ArrayDeclaration',
  'ArrowFunction',
  'BlockStatement',
  'ObjectLiteral',
  'OptionalChaining',
  'Regex',
  'StringLiteral',
];

const silent: any = new Proxy({}, { get: () => () => false });

/** The fields of a check that decide no verdict. */
const decoration = /^ {2}(?:\*?evidence\b|version:).*\n(?:(?: {3}| {2}[}\]]).*\n)*/gm;

/** Lists the mutants of one file: changed conditions, operators and methods, and halved and doubled thresholds. */
export async function mutantsOf(file: string, text: string): Promise<readonly Mutant[]> {
  const options = { plugins: null, excludedMutations, ignorers: [] };
  const { mutants } = await new Instrumenter(silent).instrument([{ name: file, content: text, mutate: true }], options);
  const lineStarts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const positionOf = ({ line, column }: { line: number; column: number }): number => (lineStarts[line] ?? 0) + column;
  const ofStryker = mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ location, replacement }) => ({
      start: positionOf(location.start),
      end: positionOf(location.end),
      replacement,
    }))
    .filter(({ start, end, replacement }) => !replacesDefault(text.slice(start, end), replacement));
  const skipped = [...text.matchAll(decoration)].map(({ index, 0: found }) => [index, index + found.length] as const);
  return [...ofStryker, ...thresholdsIn(text)]
    .filter(({ start }) => !skipped.some(([from, to]) => start >= from && start < to))
    .map(mutant => ({ file, ...mutant }))
    .toSorted((a, b) => a.start - b.start);
}

/** Does `a ?? b` become `a && b`? Such a mutant is no mistake that a person makes. */
const replacesDefault = (code: string, replacement: string): boolean =>
  replacement.split('&&').length > code.split('&&').length && replacement.split('??').length < code.split('??').length;

/** Stryker changes no numbers. A threshold is a duration, or a number that is a default, a constant or compared with. */
function* thresholdsIn(text: string): Generator<Omit<Mutant, 'file'>> {
  const thresholds = /(?<=')\d+[smh](?=')|(?<=default: |^const \w+ = | [<>]=? )\d[\d_.]*/gm;
  for (const { index, 0: found } of text.matchAll(thresholds)) {
    const duration = /[smh]$/.test(found) ? parseDuration(found) : undefined;
    const value = duration ?? Number(found.replaceAll('_', ''));
    if (value === 0 || value === 1) continue;
    for (const changed of [value / 2, value * 2]) {
      const replacement = duration === undefined ? String(changed) : `${changed / 1000}s`;
      yield { start: index, end: index + found.length, replacement };
    }
  }
}
