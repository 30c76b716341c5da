import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { stringify } from 'yaml';
import { failure, reasonOf } from '../errors.ts';
import type { Access } from './permissions.ts';
import type { UncertainCheck } from './preflight.ts';

/** An entry of a waivers file that accepts an inconclusive check. */
interface DraftedWaiver {
  readonly check: string;
  readonly verdict: 'inconclusive';
  /** The resource or document that the check cannot read. */
  readonly of: string;
  readonly reason: string;
  /** If `owner` or `until` is empty, a run refuses the file until a person has filled them in. */
  readonly owner: string;
  readonly until: string;
}

/** Drafts a waiver for each denied resource or document of each check. Accesses without an answer get no waiver. */
export const draftWaivers = (
  checks: readonly UncertainCheck[],
  { owner = '', until = '' }: { readonly owner?: string | undefined; readonly until?: string | undefined },
): readonly DraftedWaiver[] =>
  checks.flatMap(({ check, missing }) =>
    missing
      .filter(({ denied }) => denied.length > 0)
      .map(({ of, denied }) => ({
        check,
        verdict: 'inconclusive' as const,
        of,
        reason: `no permission to ${describe(denied)}`,
        owner,
        until,
      })),
  );

/** Describes accesses in words: `list nodes`, `list pods in namespace shop and list pods in namespace other`. */
const describe = (accesses: readonly Access[]): string =>
  accesses
    .map(
      ({ verb, resource, namespace }) =>
        `${verb} ${resource}${namespace === undefined ? '' : ` in namespace ${namespace}`}`,
    )
    .join(' and ');

/**
 * Tests the path of the new waivers file. Call this function before the API server is asked, so that a wrong path fails
 * at once.
 *
 * @throws KubefaultError if the file exists or has a wrong extension.
 */
export function validateDraftPath(path: string): void {
  if (!['.yaml', '.yml'].includes(extname(path)))
    throw failure('ERR_WAIVERS_UNWRITABLE', { path, reason: 'the file name must end in .yaml or .yml' });
  if (existsSync(path)) throw failure('ERR_NEW_EXISTS', { path });
}

const header = `# Drafted by kubefault doctor: permissions that a run lacks. Prefer granting a permission to waiving it.
# Fill in owner and until (2027-01-31) in each waiver. If either field is empty, the file is refused.
# A run reports unused waivers. Delete these waivers.
`;

/**
 * Writes a new waivers file. Existing files are never overwritten.
 *
 * @throws KubefaultError if the file exists or cannot be written.
 */
export async function writeDraft(path: string, waivers: readonly DraftedWaiver[]): Promise<void> {
  const text = stringify({ waivers }, { singleQuote: true, lineWidth: 0 });
  try {
    // The flag `wx` refuses an existing file.
    await writeFile(path, `${header}${text}`, { flag: 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw failure('ERR_NEW_EXISTS', { path });
    // Removes a file that is written in part.
    await rm(path, { force: true });
    throw failure('ERR_WAIVERS_UNWRITABLE', { path, reason: reasonOf(error) });
  }
}
