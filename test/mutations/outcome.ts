import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import * as documents from 'kubefault/documents';
import * as resources from 'kubefault/resources';
import * as sdk from 'kubefault/sdk';
import * as testing from 'kubefault/testing';
import { transformSync } from 'rolldown/utils';
import type { Proven } from '../../src/testing/define-contract.ts';
import { conditionsOf, judge } from '../../src/testing/judge.ts';
import { type Fixtures, laws, youngerLaws } from '../../src/testing/laws.ts';
import type { Mutant } from './mutants.ts';

/**
 * `killed`: a law fails. `details`: no law fails, but the result of a fixture differs, such as in a text or a time.
 * `survived`: all results are the same.
 */
type Outcome = 'killed' | 'details' | 'survived';

/** Returns a function that tests the contract of a check against a mutant of the check. */
export function outcomesOf(folder: string, fixtures: Fixtures, isQuick: boolean): (mutant: Mutant) => Outcome {
  const resultsOf = ({ check, contract }: Proven): string =>
    JSON.stringify([...fixtures].map(([name, objects]) => judge(check, objects, conditionsOf(contract, name)).result));
  const assertLaws = (proven: Proven): void => {
    for (const [law, holds] of [...laws(proven, fixtures, { isQuick: true }), ...youngerLaws(proven, fixtures)])
      if (!isQuick || /^(pass|fail|na|inconclusive)-/.test(law)) holds();
  };
  // A broken contract would kill every mutant.
  assertLaws(loadContract(folder));
  const original = resultsOf(loadContract(folder));
  return mutant => {
    try {
      const proven = loadContract(folder, mutant);
      assertLaws(proven);
      return resultsOf(proven) === original ? 'survived' : 'details';
    } catch {
      return 'killed';
    }
  };
}

const packages: Readonly<Record<string, object>> = {
  'kubefault/documents': documents,
  'kubefault/resources': resources,
  'kubefault/sdk': sdk,
  'kubefault/testing': testing,
};

/** Loads the files of a check in memory. Node would keep each mutant as a module, and would take much longer. */
function loadContract(folder: string, mutant?: Mutant): Proven {
  const modules = new Map<string, object>(Object.entries(packages));
  const load = (name: string): any => {
    if (!modules.has(name)) modules.set(name, compileFunction(bodyOf(join(folder, name), mutant), ['load'])(load));
    return modules.get(name);
  };
  return load('./contract.ts').default;
}

/** Converts a module to the body of a function that returns the exports. */
function bodyOf(file: string, mutant: Mutant | undefined): string {
  let source = readFileSync(file, 'utf8');
  if (mutant?.file === file) source = source.slice(0, mutant.start) + enclosed(mutant) + source.slice(mutant.end);
  const { code, errors } = transformSync(file, source);
  if (errors.length > 0) {
    process.stderr.write(`a mutant of ${file} does not compile: ${errors[0]?.message}\n`);
    process.exit(4);
  }
  const names = [...code.matchAll(/^export (?:const|function\*?) (\w+)/gm)].map(([, name]) => name);
  const body = code
    .replace(/^import (\w+) from (".+");/gm, 'const $1 = load($2).default;')
    .replace(
      /^import (\{[^}]*\}) from (".+");/gm,
      (_, list, from) => `const ${list.replaceAll(' as ', ': ')} = load(${from});`,
    )
    .replace(/^export default /m, 'exported.default = ')
    .replace(/^export (\{\};)?/gm, '');
  return `'use strict'; const exported = {};\n${body}\nreturn { ...exported, ${names.join(', ')} };`;
}

/** Parentheses keep the precedence of an operator that replaces another operator. */
const enclosed = ({ replacement }: Mutant): string =>
  / (&&|\|\|) /.test(replacement) && !replacement.startsWith('case ') ? `(${replacement})` : replacement;
