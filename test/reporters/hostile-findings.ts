import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CORE_SCHEMA, loadAll } from 'js-yaml';
import builtin from '../../checks/index.ts';
import { builtinChecks, compiledChecks } from '../../src/plugins/load-contracts.ts';
import type { Examination } from '../../src/runner/examination.ts';
import type { AnyCheck } from '../../src/sdk/check.ts';
import type { RawObject } from '../../src/sources/raw-object.ts';
import type { Proven } from '../../src/testing/define-contract.ts';
import { conditionsOf, examine } from '../../src/testing/judge.ts';
import { random } from '../random.ts';

/** Each hostile text has this word. If a shell obeys a hostile text, the shell creates a file with this name. */
export const marker = 'pwned';

/** Texts for shells. */
export const commands: readonly string[] = [
  `$(:>${marker})`,
  `\`:>${marker}\``,
  `;:>${marker};`,
  `\n:>${marker}\n`,
  `'$(:>${marker})'`,
  `"$(:>${marker})"`,
  `\\'$(:>${marker})\\`,
  ` # ' | :>${marker} #`,
  `{object.name}{node}$(:>${marker})`,
  ` =${marker} !! *(e:':>${marker}':)`,
  // A report replaces an escape sequence as a whole. The sequence must not swallow a quote.
  `$(:>${marker})\u001b`,
  `\u001b['a $(:>${marker})`,
];

/** Texts for pipelines, browsers and terminals. */
const markup: readonly string[] = [
  `##vso[task.${marker}]##teamcity[${marker}]`,
  `\n::error::${marker}\r::error::${marker}`,
  `\nnot ok 1 ${marker}\nBail out! ${marker}`,
  `]]>--><${marker} a="b">`,
  `" ${marker}="1`,
  `\`\` [a](https://${marker}.example) **${marker}** \n# ${marker}`,
  `\u001b[31m${marker}\u001b]0;a\u0007\u009b\u0000`,
  `\u202e${marker}\u2066\u2028`,
];

/** Makes hostile texts of two parts each. Equal seeds give equal texts. */
function hostileTexts(next: () => number): () => string {
  const parts = [...commands, ...markup];
  const part = (): string => parts[Math.floor(next() * parts.length)] ?? '';
  return () => `${part()}${part()}`;
}

/** Changes each string of a value. `path` has the keys that lead to the string: `.metadata.name`. */
function mapStrings<T>(value: T, change: (text: string, path: string) => string, path = ''): T {
  if (typeof value === 'string') return change(value, path) as T;
  if (Array.isArray(value)) return value.map(item => mapStrings(item, change, path)) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key, mapStrings(member, change, `${path}.${key}`)]),
  ) as T;
}

/**
 * Appends hostile texts to messages, log lines and most names. Equal names stay equal, so references still work. Checks
 * look for some names, such as `kube-system`, so these names stay.
 */
function poisoned(objects: readonly RawObject[], next: () => number): readonly RawObject[] {
  const hostile = hostileTexts(next);
  const names = new Map<string, string>();
  mapStrings(objects, (text, path) => {
    const isName = /(?:name|namespace|\.image)$|\.labels\./i.test(path);
    if (isName && !names.has(text))
      names.set(text, /^$|^kube|dns|^etcd/.test(text) || next() < 0.2 ? text : `${text}${hostile()}`);
    return text;
  });
  return objects.map(object =>
    mapStrings(object, (text, path) => {
      if (/\.(?:message|note)$/.test(path)) return `${text} ${hostile()}`;
      if (/log/i.test(String(object['document'])) && path === '.text')
        return text.replace(/(?<=.)$/gm, () => ` ${hostile()}`);
      return names.get(text) ?? text;
    }),
  );
}

export interface PoisonedCheck {
  readonly id: string;
  readonly check: AnyCheck;
  /** What the check says about each of its failing fixtures. */
  readonly examinations: readonly Examination[];
}

/** Runs each built-in check on its failing fixtures, with hostile texts in them. */
export function examinePoisoned(seed: number): Promise<readonly PoisonedCheck[]> {
  const next = random(seed);
  return examineFixtures(objects => poisoned(objects, next));
}

/** Runs each built-in check on its failing fixtures. */
export async function examineFixtures(
  change = (objects: readonly RawObject[]) => objects,
): Promise<readonly PoisonedCheck[]> {
  const all: PoisonedCheck[] = [];
  for (const id of Object.keys(builtin.checks)) {
    const { check, contract }: Proven = (await import(join(compiledChecks, id, 'contract.js'))).default;
    const examinations: Examination[] = [];
    for (const fixture of Object.keys(contract.fail)) {
      // `loadFixtures` also reads the other fixtures, and has a slower parser.
      const yaml = await readFile(join(builtinChecks, id, 'fixtures', `${fixture}.yaml`), 'utf8');
      const objects = loadAll(yaml, undefined, { schema: CORE_SCHEMA }).filter(Boolean) as RawObject[];
      examinations.push(examine(check, change(objects), conditionsOf(contract, fixture)));
    }
    all.push({ id, check, examinations });
  }
  return all;
}
