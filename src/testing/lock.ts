import { createHash } from 'node:crypto';
import type { Proven } from './define-contract.ts';
import { conditionsOf, judge } from './judge.ts';
import type { Fixtures } from './laws.ts';

/**
 * The verdicts that one version of a check gives to its fixtures, as digests. If a check gives another verdict later,
 * its author must raise the version of the check.
 */
export interface Lock {
  readonly version: number;
  readonly fixtures: Readonly<
    Record<
      string,
      {
        /** The digest of the objects, options and settings. */
        readonly fixture: string;
        /** The digest of the verdict and the findings. */
        readonly verdict: string;
      }
    >
  >;
}

export function lockOf({ check, contract }: Proven, fixtures: Fixtures): Lock {
  const verdicts = [...fixtures].map(([name, objects]) => {
    const conditions = conditionsOf(contract, name);
    const { verdict, findings } = judge(check, objects, conditions).result;
    return [
      name,
      {
        fixture: digest([objects, conditions]),
        verdict: digest([verdict, findings.map(({ id, severity, state }) => [id, severity, state])]),
      },
    ] as const;
  });
  return { version: check.version, fixtures: Object.fromEntries(verdicts) };
}

/**
 * Finds fixtures whose verdict has changed, although the fixture and the version of the check are the same. Returns one
 * sentence for each. Also refuses a version below the version in the earlier lock `locked`.
 */
export function changedVerdicts(id: string, locked: Lock | undefined, { version, fixtures }: Lock): readonly string[] {
  if (!locked || version > locked.version) return [];
  if (version < locked.version) return [`${id}: version ${version} is below ${locked.version}, which is locked`];
  return Object.entries(fixtures).flatMap(([name, { fixture, verdict }]) => {
    const before = locked.fixtures[name];
    return before && before.fixture === fixture && before.verdict !== verdict
      ? [`${id}: ${name} has another result than before; raise version to ${version + 1}`]
      : [];
  });
}

const digest = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
