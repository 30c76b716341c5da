/**
 * Mutation tests of checks: `npm run mutations -- [--sample N] [--seed N] [--quick] [CHECK...]`. Changes one thing in a
 * check, and prints the change if the contract still holds. `--quick` compares only the results of the fixtures.
 */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '../../src/package-root.ts';
import { findChecks } from '../../src/plugins/find-checks.ts';
import { builtinChecks } from '../../src/plugins/load-contracts.ts';
import { patternOf } from '../../src/runner/plan.ts';
import { loadFixtures } from '../../src/testing/load-fixtures.ts';
import { random } from '../random.ts';
import { type Mutant, mutantsOf } from './mutants.ts';
import { outcomesOf } from './outcome.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { sample: { type: 'string' }, seed: { type: 'string', default: '1' }, quick: { type: 'boolean' } },
});
const patterns = (positionals.length > 0 ? positionals : ['*']).map(patternOf);
const checks = (await findChecks(builtinChecks)).filter(({ id }) => patterns.some(matches => matches(id)));
if (checks.length === 0) {
  process.stderr.write(`no check matches ${positionals.join(', ')}: kubefault list --all prints the ids\n`);
  process.exit(2);
}

const all: Mutant[] = [];
for (const { folder, files } of checks)
  for (const file of ['check.ts', 'facts.ts'].filter(name => files.includes(name)).map(name => join(folder, name)))
    all.push(...(await mutantsOf(file, readFileSync(file, 'utf8'))));
const nextRank = random(Number(values.seed));
const shuffled = all.map(mutant => ({ mutant, rank: nextRank() })).toSorted((a, b) => a.rank - b.rank);
const sample = new Set(shuffled.slice(0, Number(values.sample ?? all.length)).map(({ mutant }) => mutant));

const counts = { killed: 0, details: 0, survived: 0 };
for (const { folder } of checks) {
  const mutants = all.filter(mutant => sample.has(mutant) && mutant.file.startsWith(`${folder}/`));
  if (mutants.length === 0) continue;
  const outcomeOf = outcomesOf(folder, await loadFixtures(join(folder, 'fixtures')), values.quick ?? false);
  for (const mutant of mutants) {
    const outcome = outcomeOf(mutant);
    counts[outcome]++;
    if (outcome !== 'killed') process.stdout.write(`${outcome} ${describe(mutant)}\n`);
  }
}
process.stdout.write(
  `${sample.size} mutants: ${counts.killed} killed, ${counts.details} change only details of findings, ${counts.survived} survived\n`,
);

function describe({ file, start, end, replacement }: Mutant): string {
  const text = readFileSync(file, 'utf8');
  const line = text.slice(0, start).split('\n').length;
  const short = (code: string): string => code.replace(/\s+/g, ' ').slice(0, 160);
  return `${relative(packageRoot, file)}:${line}: ${short(text.slice(start, end))}  ->  ${short(replacement)}`;
}
