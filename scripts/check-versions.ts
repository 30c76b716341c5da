import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';
import type { AnyCheck } from '../src/sdk/check.ts';
import { isLater, version } from '../src/version.ts';
import { linkTo } from './markdown.ts';

type Checks = Readonly<Record<string, AnyCheck>>;

/** For each release, the oldest first: the versions of its checks. A check with version 1 is left out. */
type CheckVersions = Readonly<Record<string, Readonly<Record<string, number>>>>;

export const checkVersionsFile = join(packageRoot, 'scripts/check-versions.json');

/** The stored versions of earlier releases, and the versions that the checks have now. */
export const checkVersions = async (checks: Checks): Promise<CheckVersions> => ({
  ...JSON.parse(await readFile(checkVersionsFile, 'utf8')),
  [version]: Object.fromEntries(
    Object.entries(checks).flatMap(([id, check]) => (check.version > 1 ? [[id, check.version]] : [])),
  ),
});

/** The checks that each release added or changed, the newest release first. */
export function checksByRelease(checks: Checks, versions: CheckVersions): string {
  const releases = Object.keys(versions);
  const addedIn = (id: string): string => checks[id]?.addedIn ?? version;
  const sections = releases.map((release, i) => {
    const added = Object.keys(checks).filter(id => addedIn(id) === release);
    const previous = releases[i - 1];
    if (previous === undefined) return `### ${release}\n\nThe first ${added.length} checks.`;
    const changed = Object.entries(versions[release] ?? {})
      .filter(([id, number]) => isLater(release, addedIn(id)) && number > (versions[previous]?.[id] ?? 1))
      .map(([id, number]) => `${linkTo(id)}@${number}`);
    return [`### ${release}`, list('added', added.map(linkTo)), list('changed', changed)].join('\n\n');
  });
  return sections.toReversed().join('\n\n');
}

const list = (what: string, items: readonly string[]): string =>
  `<details><summary>${items.length} checks ${what}</summary>\n\n${items.map(item => `- ${item}`).join('\n')}\n\n</details>`;
