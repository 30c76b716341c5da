import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Guide } from '../results/result.ts';
import type { Registered } from '../runner/registry.ts';
import type { AnyCheck } from '../sdk/check.ts';
import type { LoadedPlugin } from './load-plugin.ts';
import { pageHeader, pageRepairs } from './page-parts.ts';

/**
 * The page of a check: its README.md, with the parts that follow from the code. If a check of a plugin has no
 * README.md, the page has only these parts. Undefined: the plugin is not loaded.
 */
export function pageOf({ id, plugin, check }: Registered, plugins: readonly LoadedPlugin[]): string | undefined {
  const loaded = plugins.find(({ name }) => name === plugin);
  if (!loaded) return undefined;
  // The id of a check in a plugin begins with the name of the plugin: `acme:storage/volume-unbacked`.
  const text = readPage(loaded, id.slice(id.indexOf(':') + 1)) ?? `# ${id}\n\n${openMarker('header')}\n${endMarker}\n`;
  const parts = { header: pageHeader(check), repair: pageRepairs(check) };
  const page = Object.entries(parts).reduce((changed, [name, part]) => replacePart(changed, name, part), text);
  return page.replace(templateMarker, '');
}

/**
 * Matches the line that `kubefault new check` puts into a page. The text below describes the check of the template. The line
 * names the title of that check.
 */
const templateMarker = /<!-- this text describes: (.*) -->\n/;

/**
 * Fails if a check has a new title, and its page still describes the check of the template.
 *
 * @throws Error
 */
export function assertOwnPage(folderOfCheck: string, { title }: Pick<AnyCheck, 'title'>): void {
  const path = join(folderOfCheck, 'README.md');
  const [, described = title] = (existsSync(path) && templateMarker.exec(readFileSync(path, 'utf8'))) || [];
  if (described !== title)
    throw new Error(
      `README.md still describes "${described}". Write what breaks and how to repair it, then remove the comment`,
    );
}

function readPage({ pages, root }: LoadedPlugin, folderOfCheck: string): string | undefined {
  for (const folder of pages ?? [root])
    try {
      return readFileSync(join(folder, folderOfCheck, 'README.md'), 'utf8');
    } catch {
      // A check does not need a page, so a missing file is not an error.
    }
  return undefined;
}

const openMarker = (name: string): string => `<!-- generated: ${name} -->`;
const endMarker = '<!-- /generated -->';

/** Replaces the markers of a generated part, and all text between them. A page without the markers stays as it is. */
function replacePart(page: string, name: string, part: string): string {
  const start = page.indexOf(openMarker(name));
  const end = page.indexOf(endMarker, start);
  if (start < 0 || end < 0) return page;
  return `${page.slice(0, start)}${part}${page.slice(end + endMarker.length)}`;
}

/** The headings in the README.md of a check, each with the field of `Guide` that gets the text below the heading. */
const sections: Readonly<Record<string, keyof Guide>> = {
  'What breaks, and why nobody notices': 'breaks',
  'How to confirm it by hand': 'confirm',
  Repair: 'repair',
  'When to waive': 'waive',
};

/** Finds the texts below the standard headings of a page. Undefined: the page has none of these headings. */
export function guideIn(page: string | undefined): Guide | undefined {
  const guide = { breaks: '', confirm: '', repair: '', waive: '' };
  for (const part of (page ?? '').split(/^## /m).slice(1)) {
    const [heading = '', ...lines] = part.split('\n');
    const section = sections[heading.trim()];
    if (section) guide[section] = lines.join('\n').trim();
  }
  return Object.values(guide).some(Boolean) ? guide : undefined;
}
