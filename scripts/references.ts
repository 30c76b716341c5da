/** The generated parts of the pages of commands, configuration and exports. */
import { join } from 'node:path';
import { Command, type Option } from 'commander';
import { commands } from '../src/cli/program.ts';
import { defaults } from '../src/config/config.ts';
import { groupBy } from '../src/group-by.ts';
import { packageRoot } from '../src/package-root.ts';
import { defaultSettings } from '../src/sdk/settings.ts';
import { table } from './markdown.ts';
import { reexportsOf } from './source-exports.ts';

const code = (text: unknown): string => `\`${text}\``;
/** Markdown would read globs as emphasis, and placeholders as HTML. */
const plain = (text: string): string => text.replace(/[*<]/g, '\\$&');

/** A flag that this many commands have is described once. */
const shared = 3;

export async function commandReference(): Promise<string> {
  const program = new Command('kubefault');
  for (const [name, { summary, load }] of Object.entries(commands))
    (await load()).define(program.command(name).description(summary), () => {});
  const leavesOf = (command: Command): readonly Command[] =>
    command.commands.length > 0 ? command.commands.flatMap(leavesOf) : [command];
  const nameOf = (command: Command): string => `${command.parent ? `${nameOf(command.parent)} ` : ''}${command.name()}`;
  const flagsOf = (command: Command): readonly Option[] => command.options.filter(({ hidden }) => !hidden);
  const leaves = leavesOf(program);
  const uses = groupBy(leaves.flatMap(flagsOf), flag => rowOf(flag).join());
  const isShared = (flag: Option): boolean => (uses.get(rowOf(flag).join())?.length ?? 0) >= shared;
  const sections = leaves.map(command => {
    const flags = flagsOf(command);
    const rows = [
      ...command.registeredArguments
        .filter(({ description }) => description)
        .map(argument => [code(argument.name()), meaningOf(argument), '']),
      ...flags.filter(flag => !isShared(flag)).map(rowOf),
    ];
    const others = flags.filter(isShared).map(({ long }) => code(long));
    return [
      `## ${nameOf(command)}`,
      `${code(`${nameOf(command)} ${command.usage()}`)}: ${plain(command.description())}`,
      rows.length > 0 && table(['Argument or flag', 'Meaning', 'Variable'], rows),
      others.length > 0 && `[Shared flags](#shared-flags): ${others.join(', ')}`,
    ];
  });
  const sharedRows = [...uses.values()].flatMap(([flag]) => (flag && isShared(flag) ? [rowOf(flag)] : []));
  return [...sections.flat(), '## Shared flags', table(['Flag', 'Meaning', 'Variable'], sharedRows)]
    .filter(Boolean)
    .join('\n\n');
}

const rowOf = (flag: Option): readonly string[] => [
  code(flag.flags),
  meaningOf(flag),
  flag.envVar ? code(flag.envVar) : '',
];

const meaningOf = ({
  description,
  argChoices,
  defaultValue,
}: Pick<Option, 'description' | 'argChoices' | 'defaultValue'>): string =>
  [
    plain(description),
    argChoices && `Values: ${argChoices.map(code).join(', ')}`,
    ['string', 'number'].includes(typeof defaultValue) && `Default: ${code(defaultValue)}`,
  ]
    .filter(Boolean)
    .join('. ');

interface Schema {
  readonly type?: string;
  readonly format?: string;
  readonly enum?: readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
}

function typeOf({ type = 'object', format, enum: values, anyOf, items }: Schema): string {
  if (values) return values.map(code).join(', ');
  if (anyOf) return anyOf.map(typeOf).join(' or ');
  return items ? `list: ${typeOf(items)}` : (format ?? type);
}

export function configurationKeys(schema: Schema): string {
  const rowsOf = ({ properties = {} }: Schema, values: object, prefix: string): readonly (readonly string[])[] =>
    Object.entries(properties).flatMap(([key, field]) => {
      if (key === '$schema') return [];
      const value: unknown = Reflect.get(values, key);
      const isParent = field.properties !== undefined && key !== 'checks';
      const byDefault =
        value === undefined || isParent ? '' : code(JSON.stringify(value).replaceAll('"', '').replace(/[:,]/g, '$& '));
      const row = [code(prefix + key), typeOf(field), byDefault, field.description ?? ''];
      return [row, ...(isParent ? rowsOf(field, value ?? {}, `${prefix}${key}.`) : [])];
    });
  return table(['Key', 'Type', 'Default', 'Meaning'], rowsOf(schema, { ...defaults, cluster: defaultSettings }, ''));
}

export async function exportReference(): Promise<string> {
  const sections = ['', 'testing', 'documents', 'resources'].map(async folder => {
    const all = await reexportsOf(join(packageRoot, 'src', folder, 'index.ts'));
    // A resource is a value and a type with one name.
    const named = [...groupBy(all, ({ name }) => name)].map(([name, declarations]) => ({
      name: `${code(name)}${declarations.every(({ isType }) => isType) ? ' (type)' : ''}`,
      summary: declarations.findLast(({ summary }) => summary)?.summary,
    }));
    const rows = named.flatMap(({ name, summary }) => (summary ? [[name, summary]] : []));
    const others = named.flatMap(({ name, summary }) => (summary ? [] : name));
    const also = others.length > 0 ? `\n\nAlso: ${others.join(', ')}.` : '';
    return `## kubefault${folder && `/${folder}`}\n\n${table(['Export', 'Summary'], rows)}${also}`;
  });
  return (await Promise.all(sections)).join('\n\n');
}
