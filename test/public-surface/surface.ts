import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { packageRoot } from '../../src/package-root.ts';

/** Everything that was ever promised to users, one promise a line. `npm run generate` only adds lines. */
export const promisesFile = join(packageRoot, 'test/public-surface/promises.txt');

export const readPromises = (): readonly string[] => readFileSync(promisesFile, 'utf8').trimEnd().split('\n');

/** Lists what the built package in `root` offers: exports, commands, flags, variables, ids and accepted values. */
export async function surfaceOf(root = packageRoot): Promise<ReadonlySet<string>> {
  const load = (file: string): Promise<any> => import(pathToFileURL(join(root, 'dist', file)).href);
  const json = (file: string): any => JSON.parse(readFileSync(join(root, file), 'utf8'));
  const { bin, exports } = json('package.json');
  const lines = Object.keys(bin).map(name => `program ${name}`);

  for (const [path, file] of Object.entries<string>(exports)) {
    const entry = `export ${join('kubefault', path)}`;
    lines.push(entry);
    if (file.endsWith('.js')) lines.push(...exportsOf(join(root, file)).map(name => `${entry} ${name}`));
  }

  for (const file of readdirSync(join(root, 'src/cli/commands'))) {
    const command = new Command(basename(file, '.ts'));
    (await load(`src/cli/commands/${command.name()}.js`)).define(command, () => {});
    lines.push(...surfaceOfCommand(command, command.name()));
  }
  lines.push(...(await load('src/reporters/index.js')).reporterNames.map((name: string) => `reporter ${name}`));
  lines.push(...valuesOf(json(exports['./schemas/config.json']), 'configuration '));
  lines.push(...valuesOf(json(exports['./schemas/waivers.json']), 'waivers '));

  const { waivableEvidence } = await load('src/waivers/read-waivers.js');
  for (const [id, check] of Object.entries<any>((await load('checks/index.js')).default.checks)) {
    lines.push(`check ${id}`, ...Object.keys(check.messages).map(message => `message ${id} ${message}`));
    lines.push(...waivableEvidence(id, check).map((of: string) => `waiver ${id} of ${of}`));
  }
  return new Set(lines);
}

/** The names of the values and types that a compiled module exports, read from its declarations. */
function exportsOf(module: string): readonly string[] {
  const file = module.replace(/\.[jt]s$/, '.d.ts');
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const found = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, part = '']) => part);
  return [
    ...found(/^export (?:declare )?(?:const|function|class|interface|type) (\w+)/gm),
    ...found(/^export (?:type )?\{([^}]*)\}/gm).flatMap(list => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    ...found(/^export \* from '(.+)'/gm).flatMap(other => exportsOf(join(module, '..', other))),
  ];
}

const surfaceOfCommand = (command: Command, name: string): readonly string[] => [
  `command ${name}`,
  ...command.registeredArguments.flatMap(({ argChoices = [] }) => argChoices.map(value => `command ${name} ${value}`)),
  ...command.options.flatMap(({ short, long, envVar, argChoices = [] }) => [
    ...[short, long].flatMap(flag => (flag ? `flag ${name} ${flag}` : [])),
    ...argChoices.map(value => `flag ${name} ${long}=${value}`),
    ...(envVar ? [`variable ${name} ${envVar}`] : []),
  ]),
  ...command.commands.flatMap(sub => surfaceOfCommand(sub, `${name} ${sub.name()}`)),
];

/** The fields of a JSON Schema, each with its types and with the values that it accepts by name. */
const valuesOf = (schema: any, path: string): readonly string[] => [
  ...[schema.format ?? schema.type ?? []].flat().flatMap(type => (type === 'object' ? [] : `${path}: ${type}`)),
  ...(schema.enum ?? []).map((value: unknown) => `${path}=${value}`),
  ...(schema.anyOf ?? []).flatMap((other: unknown) => valuesOf(other, path)),
  ...(schema.items ? valuesOf(schema.items, `${path}[]`) : []),
  ...Object.entries(schema.properties ?? {}).flatMap(([name, field]) => valuesOf(field, `${path}.${name}`)),
];
