import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';
import { table } from './markdown.ts';
import { type Export, exportsOf, reexportsOf } from './source-exports.ts';

const folder = join(packageRoot, 'src/sdk');

const introduction = `# Helpers for checks

A check imports these functions and constants from \`kubefault/sdk\`. The full description of a helper is in its comment, which editors
show. Exports that this page lacks are deprecated, and so are paths such as \`kubefault/sdk/pods\`. Both keep working.`;

const checks = join(packageRoot, 'checks');
const sources = (await readdir(checks, { recursive: true })).filter(file => /(check|facts)\.ts$/.test(file));
const imports = await Promise.all(
  sources.map(async file => (await readFile(join(checks, file), 'utf8')).split("'kubefault/sdk'")[0]),
);

/** A helper that at most one built-in check uses is too special for the page. */
const isCommon = (name: string): boolean =>
  /^(define|parse|distributionOf)/.test(name) ||
  imports.filter(text => new RegExp(`\\b${name}\\b`).test(text ?? '')).length > 1;

/** The page that lists every helper of the SDK with the first sentence of its comment. */
export async function sdkPage(): Promise<string> {
  const general = (await reexportsOf(join(folder, 'index.ts'))).filter(isHelper);
  const files = (await readdir(folder)).filter(name => name.endsWith('.ts') && name !== 'index.ts').toSorted();
  const subjects = await Promise.all(
    files.map(async file => [file, (await exportsOf(join(folder, file))).filter(isHelper)] as const),
  );
  return [
    introduction,
    section('General', general),
    ...subjects.flatMap(([file, helpers]) =>
      helpers.length > 0 ? section(basename(file, '.ts').replaceAll('-', ' '), helpers) : [],
    ),
    '',
  ].join('\n\n');
}

function isHelper({ name, isType, summary }: Export): boolean {
  if (isType || !isCommon(name)) return false;
  if (!summary) throw new Error(`${name} needs a comment, because the page of helpers shows its first sentence`);
  return true;
}

const section = (title: string, helpers: readonly Export[]): string =>
  `## ${title}\n\n${table(
    ['Helper', 'Summary'],
    helpers.map(({ name, summary }) => [`\`${name}\``, summary]),
  )}`;
