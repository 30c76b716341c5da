import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failure, reasonOf } from '../errors.ts';
import type { Lock } from '../testing/lock.ts';
import { findChecks } from './find-checks.ts';

/**
 * The locks of a folder of checks, by the id of the check. A lock has the verdicts that one version of a check gives to
 * its fixtures.
 */
export type Locks = Readonly<Record<string, Lock>>;

export const lockPath = (root: string, id: string): string => join(root, id, 'lock.json');

/** kubefault 0.1.0 kept the locks of all checks in this one file. */
const oldLockPath = (root: string): string => join(root, 'contracts.lock.json');

/**
 * Reads the locks of all checks: digests of the verdicts that their fixtures got when the checks were released. If a check
 * has no `lock.json`, its lock comes from the old file that had all locks.
 */
export async function readLocks(root: string): Promise<Locks> {
  const locks = existsSync(oldLockPath(root)) ? ((await readJson(oldLockPath(root))) as Record<string, Lock>) : {};
  for (const { id, files } of await findChecks(root))
    if (files.includes('lock.json')) locks[id] = (await readJson(lockPath(root, id))) as Lock;
  return locks;
}

/**
 * Returns the paths of missing and outdated lock files. `now` has the current locks. If no check has a lock file, the
 * list is empty, because a team may not want locks.
 */
export async function staleLocks(root: string, now: Locks): Promise<readonly string[]> {
  const written = await readLocks(root);
  const hasOldFile = existsSync(oldLockPath(root));
  if (!hasOldFile && Object.keys(written).length === 0) return [];
  const stale = Object.keys({ ...written, ...now }).filter(id => printLock(written[id]) !== printLock(now[id]));
  if (hasOldFile) return stale.length > 0 ? [oldLockPath(root)] : [];
  return stale.map(id => lockPath(root, id));
}

/** Writes a `lock.json` for each check, and removes the file of version 0.1.0. Returns the path of the removed file. */
export async function writeLocks(root: string, locks: Locks): Promise<string | undefined> {
  for (const [id, lock] of Object.entries(locks)) await writeFile(lockPath(root, id), printLock(lock));
  if (!existsSync(oldLockPath(root))) return undefined;
  await rm(oldLockPath(root));
  return oldLockPath(root);
}

export const printLock = (lock: Lock | undefined): string => `${JSON.stringify(lock, undefined, 2)}\n`;

async function readJson(path: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(path, 'utf8'));
  } catch (error) {
    throw failure('ERR_LOCK', { path, reason: reasonOf(error) });
  }
}
