import { redacted } from '../redaction/credential-value.ts';
import { type Argument, type Command, input } from '../sdk/commands.ts';

/** The kubeconfig and the context that a run named. Commands must not act on another cluster. */
export interface NamedCluster {
  readonly kubeconfig?: string | undefined;
  readonly context?: string | undefined;
}

export interface ShellLine {
  readonly line: string;
  /** The names of the values that a person must supply. */
  readonly inputs: readonly string[];
}

/** Writes text so that sh, bash and zsh take it as one word. zsh replaces `=ls` by the path of a program. */
export const quoted = (text: string): string =>
  /^(?!=)[\w./:@=,+-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** The flags that send kubectl or helm to the cluster of the run. Empty for other programs. */
export function connectionFlags(program: string, { kubeconfig, context }: NamedCluster): readonly string[] {
  if (program !== 'kubectl' && program !== 'helm') return [];
  return [
    ...(kubeconfig ? ['--kubeconfig', quoted(kubeconfig)] : []),
    ...(context ? [program === 'helm' ? '--kube-context' : '--context', quoted(context)] : []),
  ];
}

const operators = new Set(['&&', '||', '|', ';', '$(', ')']);

/** Writes a command as one line for a shell. */
export function shellLine({ words, node }: Command, connection: NamedCluster = {}): ShellLine {
  const written: string[] = [];
  const inputs = new Set<string>();
  /** The flags that the current program still has to get. Undefined: the next word is a program. */
  let flags: readonly string[] | undefined;
  for (const word of words) {
    if (typeof word !== 'string') written.push(writeArgument(word, inputs));
    else if (operators.has(word) || word === '--') {
      written.push(...(flags ?? []), word);
      flags = word === '--' || word === ')' ? [] : undefined;
    } else {
      // A Node has other kubeconfigs than the run.
      flags ??= node === undefined ? connectionFlags(word, connection) : [];
      written.push(word);
    }
  }
  return { line: [...written, ...(flags ?? [])].join(' '), inputs: [...inputs] };
}

/** Matches what reports replace before they print a line. The pasted command would then have another value. */
const unprintable = /[\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069\ufffe\uffff]|##(?:vso|teamcity)?\[/iu;

/**
 * Quotes an argument, and adds its inputs to `inputs`. An input is written as `<IMAGE>` without quotes. A shell takes that
 * for a file that does not exist, and does not start the program.
 */
function writeArgument({ parts }: Argument, inputs: Set<string>): string {
  const isUnusable = parts.some(
    part => typeof part === 'string' && (part.includes(redacted) || unprintable.test(part)),
  );
  let [written, text] = ['', ''];
  for (const part of isUnusable ? [input('VALUE')] : parts)
    if (typeof part === 'string') text += part;
    else {
      const name = part.name.replace(/\W/g, '_');
      inputs.add(name);
      [written, text] = [`${written}${text && quoted(text)}<${name}>`, ''];
    }
  return written + (text || !written ? quoted(text) : '');
}

/** Does the command delete objects or files? */
export const deletes = ({ words }: Command): boolean =>
  words.some(word => typeof word === 'string' && /^(?:delete|drain|uninstall|remove|rmi?|reset|--force)$/.test(word));
