import type { Command, Option } from 'commander';
import { reporterNames } from '../reporters/index.ts';
import { loadBundle } from './load-bundle.ts';

/**
 * Prints what can complete the last word, one candidate a line. `program` contains all commands, and the options of the
 * command in `words`.
 */
export async function printCandidates(words: readonly string[], program: Command): Promise<void> {
  const candidates = await candidatesFor(words, program);
  process.stdout.write(candidates.map(candidate => `${candidate}\n`).join(''));
}

/** The texts that can replace the last word. If there are none, the shell completes file names. */
async function candidatesFor(words: readonly string[], program: Command): Promise<readonly string[]> {
  const before = words.slice(0, -1);
  const word = words.at(-1) ?? '';
  // `--output=js` is completed like `--output js`.
  const [, name, value] = /^(--[^=]+)=(.*)$/.exec(word) ?? [];
  if (name !== undefined && value !== undefined) {
    const values = await candidatesFor([...before, name, value], program);
    return values.map(candidate => `${name}=${candidate}`);
  }
  const { command, positionals } = commandIn(before, program);
  const option = optionNamed(before.at(-1) ?? '', command);
  const takesValue = option !== undefined && (option.required || option.optional);
  const possible = takesValue
    ? await valuesOf(option)
    : word.startsWith('-')
      ? optionsOf(command)
      : await argumentsOf(command, positionals.length);
  return possible.filter(candidate => candidate.startsWith(word));
}

/** Finds the innermost command in these words, and its arguments without options and their values. */
function commandIn(
  words: readonly string[],
  program: Command,
): { readonly command: Command; readonly positionals: readonly string[] } {
  let command = program;
  let positionals: string[] = [];
  let isValueOfOption = false;
  for (const word of words) {
    if (isValueOfOption) {
      isValueOfOption = false;
    } else if (word.startsWith('-')) {
      isValueOfOption = optionNamed(word, command)?.required ?? false;
    } else {
      const subcommand = positionals.length === 0 ? command.commands.find(known => known.name() === word) : undefined;
      if (subcommand) [command, positionals] = [subcommand, []];
      else positionals.push(word);
    }
  }
  return { command, positionals };
}

const optionNamed = (word: string, command: Command): Option | undefined =>
  command.options.find(({ long, short }) => word === long || word === short);

async function valuesOf(option: Option): Promise<readonly string[]> {
  if (option.long === '--context') return await contexts();
  if (option.long === '--reporter' || option.long === '--output') return option.argChoices ?? reporterNames;
  if (option.long === '--skip') return await checks();
  return option.argChoices ?? [];
}

const optionsOf = ({ options }: Command): readonly string[] =>
  options
    .filter(({ hidden }) => !hidden)
    .flatMap(({ long }) => long ?? [])
    .toSorted();

const checkArguments = new Set(['check', 'check...']);

/** The subcommands, or the values of the argument at this position. */
async function argumentsOf(command: Command, position: number): Promise<readonly string[]> {
  if (command.commands.length > 0 && position === 0)
    return command.commands.map(subcommand => subcommand.name()).toSorted();
  // The last argument can take several values: `[check...]`.
  const argument = command.registeredArguments[position] ?? command.registeredArguments.at(-1);
  if (argument?.argChoices) return argument.argChoices;
  return argument && checkArguments.has(argument.name()) ? await checks() : [];
}

/** The ids of all checks. If the configuration is invalid, the ids of the built-in checks. */
async function checks(): Promise<readonly string[]> {
  const { registered } = await loadBundle({}).catch(() => loadBundle({ config: false }));
  return registered.map(({ id }) => id);
}

/** The names of the contexts in the kubeconfig. Empty if the kubeconfig cannot be read. */
async function contexts(): Promise<readonly string[]> {
  try {
    const { readKubeconfig } = await import('../sources/live/kubeconfig.ts');
    return [...readKubeconfig({}).contexts.keys()];
  } catch {
    return [];
  }
}
