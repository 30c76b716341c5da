import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { failure } from '../../errors.ts';
import { builtinChecks, loadContracts } from '../../plugins/load-contracts.ts';
import { readLocks, staleLocks, writeLocks } from '../../plugins/locks.ts';
import { patternOf } from '../../runner/plan.ts';
import type { Law } from '../../testing/laws.ts';
import { changedVerdicts, type Lock } from '../../testing/lock.ts';

export function define(command: Command, setExitCode: (exit: number) => void): void {
  command
    .argument('[path]', 'a folder of checks, such as ./checks (default: the built-in checks)')
    .argument('[check...]', 'ids or globs: verify only these checks, and skip the lock')
    .option('--write-lock', 'write the verdicts of all fixtures to lock.json in the folder of each check')
    .action(
      async (path: string | undefined, checks: readonly string[], { writeLock }: { readonly writeLock?: boolean }) =>
        setExitCode(await verify(path ?? builtinChecks, checks, writeLock ?? false)),
    );
}

/** Tests the laws of these checks, or of all checks with their locks. Returns 0 if everything holds, and else 1. */
async function verify(root: string, checks: readonly string[], writeLock: boolean): Promise<0 | 1> {
  if (!existsSync(root)) throw failure('ERR_CONTRACT', { place: root, reason: 'the folder of checks does not exist' });
  if (writeLock && checks.length > 0)
    throw failure('ERR_USAGE', { detail: '--write-lock applies to all checks: omit the ids', command: 'verify' });
  const locks: Record<string, Lock> = {};
  let lawsHold = true;
  const patterns = checks.map(patternOf);
  const isWanted = (id: string): boolean => checks.length === 0 || patterns.some(matches => matches(id));
  for await (const { id, lock, laws, advice } of loadContracts(root, isWanted)) {
    locks[id] = lock;
    const broken = brokenLaws(laws);
    if (broken.length > 0) lawsHold = false;
    process.stdout.write(
      `${broken.length > 0 ? '✗' : '✓'} ${id}: ${laws.length - broken.length} of ${laws.length} laws hold\n`,
    );
    for (const { law, why } of broken) process.stdout.write(`    ${law}\n${why.replace(/^/gm, '        ')}\n`);
    for (const { law, why } of brokenLaws(advice))
      process.stdout.write(`  ! advice: ${law}\n${why.replace(/^/gm, '        ')}\n`);
  }
  if (Object.keys(locks).length === 0)
    throw failure('ERR_CONTRACT', {
      place: root,
      reason: `the folder contains no ${checks.join(' or ') || '<layer>/<name>'}/check.ts`,
    });
  // Locks cover all checks of the folder.
  const problems = checks.length > 0 ? [] : await compareOrWriteLocks(root, locks, writeLock);
  for (const problem of problems) process.stdout.write(`✗ ${problem}\n`);
  return lawsHold && problems.length === 0 ? 0 : 1;
}

/**
 * Compares the verdicts of the fixtures with the locks, and returns the differences. A lock keeps the verdicts that one
 * version of a check gave. With `writeLock`, writes new locks, unless a verdict changed without a new version.
 */
async function compareOrWriteLocks(
  root: string,
  now: Readonly<Record<string, Lock>>,
  writeLock: boolean,
): Promise<readonly string[]> {
  const before = await readLocks(root);
  const changed = Object.entries(now).flatMap(([id, lock]) => changedVerdicts(id, before[id], lock));
  if (changed.length > 0) return changed;
  if (!writeLock) {
    const paths = await staleLocks(root, now);
    return paths.map(
      path => `${path} is ${existsSync(path) ? 'stale' : 'missing'}: kubefault verify --write-lock writes it`,
    );
  }
  const removedFile = await writeLocks(root, now);
  if (removedFile !== undefined)
    process.stdout.write(
      `${removedFile} was removed: its verdicts are now in a lock.json in the folder of each check\n`,
    );
  return [];
}

/** The laws that do not hold, each with what was expected and found. */
const brokenLaws = (laws: readonly Law[]): readonly { readonly law: string; readonly why: string }[] =>
  laws.flatMap(([law, holds]) => {
    try {
      holds();
      return [];
    } catch (error) {
      return [{ law, why: error instanceof Error ? error.message : String(error) }];
    }
  });
