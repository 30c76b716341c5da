import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { failure } from '../errors.ts';
import { packageRoot } from '../package-root.ts';
import { pluralOf } from '../text/plural.ts';

/** The package that is copied. Its check examines the resource `acme.example/v1/Backup`. */
const template = join(packageRoot, 'checks/_package');

/** A custom resource, as `kubectl api-resources` names it. */
interface CustomResource {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** The files of a new package, relative to its folder. */
interface NewPackage {
  readonly written: readonly string[];
  /** Files that were there before, and that the author has to complete. */
  readonly kept: readonly string[];
}

/**
 * Writes a package with a check of a custom resource into `folder`. Existing files stay, but `package.json` gets the fields
 * that it lacks.
 *
 * @param id the id of the check: `certs/certificate-not-ready`
 * @param resource the id of the resource: `cert-manager.io/v1/Certificate`
 * @throws KubefaultError if the text is not an id of a custom resource, or if the check exists
 */
export async function writePackage(folder: string, id: string, resource: string): Promise<NewPackage> {
  const target = parseResource(resource);
  if (existsSync(join(folder, 'checks', id))) throw failure('ERR_NEW_EXISTS', { path: join(folder, 'checks', id) });
  const name = packageName(folder);
  const rename = renaming(id, target, name);
  const files = (await readdir(template, { recursive: true, withFileTypes: true }))
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name).slice(template.length + 1));
  const written: string[] = [];
  const kept: string[] = [];
  for (const file of files) {
    const path = rename(file);
    if (existsSync(join(folder, path))) {
      kept.push(path);
      continue;
    }
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), rename(await readFile(join(template, file), 'utf8')));
    written.push(path);
  }
  await completePackageJson(join(folder, 'package.json'), name);
  return { written: ['package.json', ...written.toSorted()], kept };
}

function parseResource(text: string): CustomResource {
  const [, group = '', version = '', kind = ''] =
    /^([a-z0-9-]+(?:\.[a-z0-9-]+)+)\/(v[a-z0-9]+)\/([A-Z][A-Za-z0-9]*)$/.exec(text) ?? [];
  if (kind) return { group, version, kind };
  throw failure('ERR_USAGE', {
    detail: `a custom resource has the form <group>/<version>/<Kind>, such as cert-manager.io/v1/Certificate; found "${text}"`,
    command: 'new check',
  });
}

/** The name of a package in this folder: letters, digits and hyphens. */
const packageName = (folder: string): string =>
  basename(resolve(folder))
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '') || 'checks';

/** Returns a function that replaces the names of the template, in texts and in paths. */
function renaming(id: string, { group, version, kind }: CustomResource, name: string): (text: string) => string {
  const variable = `${kind.charAt(0).toLowerCase()}${kind.slice(1)}`;
  const [, check = id] = id.split('/');
  const names: readonly (readonly [from: string | RegExp, to: string])[] = [
    ['operator/backup-not-ready', id],
    ['backupNotReady', camelCase(check)],
    ['acme.example/v1', `${group}/${version}`],
    ['acme.example', group],
    ["'acme'", `'${name}'`],
    ['backups', pluralOf(kind.toLowerCase())],
    // The file of the resource has the name `backup.ts`, and the check calls its subject `backup`.
    [/\bbackup\b/g, variable],
    ['Backup', kind],
  ];
  return text => names.reduce((changed, [from, to]) => changed.replaceAll(from, to), text);
}

/** `certificate-not-ready` becomes `certificateNotReady`. */
const camelCase = (text: string): string => text.replace(/-+(.)/g, (_, letter: string) => letter.toUpperCase());

/** Adds the fields that a plugin needs. `npm install` may have written the file before. */
async function completePackageJson(path: string, name: string): Promise<void> {
  const before = existsSync(path) ? (JSON.parse(await readFile(path, 'utf8')) as Record<string, unknown>) : {};
  const isComplete = before['exports'] !== undefined;
  const after = {
    name,
    version: '0.1.0',
    ...before,
    type: 'module',
    ...(!isComplete && { exports: './index.ts', files: ['index.ts', 'checks', 'resources'] }),
  };
  await writeFile(path, `${JSON.stringify(after, undefined, 2)}\n`);
}
