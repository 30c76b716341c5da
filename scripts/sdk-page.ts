import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';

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
  const index = await readFile(join(folder, 'index.ts'), 'utf8');
  const general = [...index.matchAll(/^export \{([^}]*)\} from '([^']+)'/gm)].map(async ([, names = '', file = '']) => {
    const exported = names.split(',').map(name => name.trim());
    return (await helpersOf(join(folder, file))).filter(({ name }) => exported.includes(name));
  });
  const files = (await readdir(folder)).filter(name => name.endsWith('.ts') && name !== 'index.ts').toSorted();
  const subjects = await Promise.all(files.map(async file => [file, await helpersOf(join(folder, file))] as const));
  return [
    introduction,
    section('General', (await Promise.all(general)).flat()),
    ...subjects.flatMap(([file, helpers]) =>
      helpers.length > 0 ? section(basename(file, '.ts').replaceAll('-', ' '), helpers) : [],
    ),
    '',
  ].join('\n\n');
}

interface Helper {
  readonly name: string;
  readonly summary: string;
}

const section = (title: string, helpers: readonly Helper[]): string =>
  [
    `## ${title}`,
    '',
    '| Helper | Summary |',
    '| --- | --- |',
    ...helpers.map(({ name, summary }) => `| \`${name}\` | ${summary} |`),
  ].join('\n');

async function helpersOf(file: string): Promise<readonly Helper[]> {
  const text = await readFile(file, 'utf8');
  const found = text.matchAll(/^(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n)?export (?:const|function\*?) (\w+)/gm);
  return [...found]
    .filter(([, , name = '']) => isCommon(name))
    .map(([, comment = '', name = '']) => {
      const plain = comment
        .replace(/\n \* - [\s\S]*$/, '')
        .replace(/\s+\*?\s*/g, ' ')
        .trim();
      const summary = /^.*?[.?](?= [A-Z`]|$)/.exec(plain)?.[0] ?? plain.replace(/:$/, '.');
      if (!summary)
        throw new Error(`${file}: ${name} needs a comment, because the page of helpers shows its first sentence`);
      return { name, summary: summary.replaceAll('|', '\\|') };
    });
}
