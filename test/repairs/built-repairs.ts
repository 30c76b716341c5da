import { examineFixtures } from '../reporters/hostile-findings.ts';

/** Each finding of a failing fixture of a built-in check. */
export const findings = (await examineFixtures()).flatMap(({ id, examinations }) =>
  examinations.flatMap(({ reported }) => reported.map(finding => ({ ...finding, name: `${id} ${finding.message}` }))),
);

/** The words of each program in a line. */
export function programsIn<Word>(words: readonly Word[]): readonly (readonly Word[])[] {
  const programs: Word[][] = [[]];
  for (const word of words)
    if (typeof word === 'string' && /^(?:&&|\|\|?|;|\$\(|\))$/.test(word)) programs.push([]);
    else programs.at(-1)?.push(word);
  return programs.filter(program => program.length > 0);
}
