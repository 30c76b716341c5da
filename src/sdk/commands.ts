import { customGroupOf } from '../resources/api-groups.ts';
import type { Ref } from '../resources/resource.ts';
import { toRef } from '../resources/to-ref.ts';
import type { Metadata } from '../resources/wire.ts';

// A plugin can have its own copy of the SDK, and no object of a cluster has a symbol.
const isInput: unique symbol = Symbol.for('kubefault.input');

/** A value that a person must supply. */
export interface Input {
  readonly [isInput]: true;
  readonly name: string;
  readonly type: 'string' | 'number';
}

/** One argument of a program. No part of an argument has a meaning for the shell. */
export interface Argument {
  readonly parts: readonly (string | Input)[];
}

/** A line for a shell, as data. Reports quote each argument, and add the context of the run. */
export interface Command {
  /** A string is a word that the author of the check wrote: a program, a flag, `&&` or `|`. */
  readonly words: readonly (string | Argument)[];
  /** The Node on which the command has to run. Undefined: where kubectl runs. */
  readonly node?: string;
  /** The first object that the command names. */
  readonly object?: Ref | undefined;
}

interface NamedObject {
  readonly kind: string;
  readonly apiVersion?: string;
  readonly metadata: Metadata;
}

/** What can stand between `${` and `}` in a command. */
export type CommandValue =
  | string
  | number
  | Input
  | Argument
  | Ref
  | NamedObject
  | Command
  | readonly (string | Command)[]
  | false;

/**
 * Builds a command: `` command`kubectl label ${node} ${key}-` ``. Each value is text for the shell, so the literal has no
 * quotes. An object becomes `deployment/web -n shop`, a list becomes several arguments, and `false` becomes nothing.
 */
export function command(literals: TemplateStringsArray, ...values: readonly CommandValue[]): Command {
  const words: (string | Argument)[] = [];
  let object: Ref | undefined;
  let parts: (string | Input)[] = [];
  let hasValue = false;
  const endWord = (): void => {
    if (hasValue) words.push({ parts });
    else if (parts.length > 0) words.push(parts.filter(part => typeof part === 'string').join(''));
    [parts, hasValue] = [[], false];
  };
  const add = (value: CommandValue): void => {
    if (value === false) return;
    if (isList(value))
      for (const item of value) {
        add(item);
        endWord();
      }
    else if (typeof value !== 'object' || isInput in value || 'parts' in value) {
      // The name of a Role can begin with a dash. kubectl would take such a name for a flag, even in quotes.
      const isTakenForFlag = parts.length === 0 && typeof value === 'string' && value.startsWith('-');
      parts.push(...partsOf(isTakenForFlag ? input('NAME') : value));
      hasValue = true;
    } else {
      const inner = 'words' in value ? value : naming(value);
      endWord();
      words.push(...inner.words);
      object ??= inner.object;
    }
  };
  for (const [i, literal] of literals.entries()) {
    if (/['"`#\\\n]/.test(literal)) throw new Error(`a command has no quotes or comments, found: ${literal}`);
    for (const [j, text] of literal.split(' ').entries()) {
      if (j > 0) endWord();
      if (text !== '') parts.push(text);
    }
    if (i < values.length) add(values[i] ?? input('VALUE'));
  }
  endWord();
  return { words, object };
}

const isList = (value: unknown): value is readonly (string | Command)[] => Array.isArray(value);

function partsOf(value: string | number | Input | Argument): Argument['parts'] {
  if (typeof value !== 'object') return [String(value)];
  return 'parts' in value ? value.parts : [value];
}

/** Names an object for kubectl. Several operators have a kind of the same name, so a custom kind has its API group. */
function naming(named: Ref | NamedObject): Command {
  const object = 'metadata' in named ? toRef(named) : named;
  const group = 'metadata' in named ? customGroupOf(named.apiVersion) : named.group;
  const name = `${object.kind.toLowerCase()}${group === undefined ? '' : `.${group}`}/${object.name}`;
  const namespace = object.namespace === undefined ? [] : ['-n', { parts: [object.namespace] }];
  return { words: [{ parts: [name] }, ...namespace], object };
}

/** A value that a person must supply, such as `IMAGE`. The command fails until the value is replaced. */
export const input = (name: string, type: Input['type'] = 'string'): Input => ({ [isInput]: true, name, type });

/** Joins texts and inputs to one argument. */
export const argument = (...parts: Argument['parts']): Argument => ({ parts });

/** Writes data as one argument in JSON. The data can contain inputs. Fields that are undefined are left out. */
export function json(data: unknown): Argument {
  const joined = (items: readonly Argument['parts'][]): Argument['parts'] =>
    items.flatMap((item, i) => (i > 0 ? [',', ...item] : item));
  const write = (value: unknown): Argument['parts'] => {
    if (typeof value !== 'object' || value === null) return [JSON.stringify(value ?? null)];
    if (isInput in value) return (value as Input).type === 'number' ? [value as Input] : ['"', value as Input, '"'];
    if (Array.isArray(value)) return ['[', ...joined(value.map(write)), ']'];
    const fields = Object.entries(value).filter(([, field]) => field !== undefined);
    return ['{', ...joined(fields.map(([key, field]) => [`${JSON.stringify(key)}:`, ...write(field)])), '}'];
  };
  return { parts: write(data) };
}

/** Says that a command has to run as root on the machine of a Node. */
export const onNode = (node: string, line: Command): Command => ({ ...line, node });

/** What a person can do about a finding. */
export interface Repair {
  /** A command that removes the cause. */
  readonly fix?: Command | undefined;
  /** What `fix` costs, or when it may run: the command turns a policy off, deletes data, or restarts Pods. */
  readonly warning?: string | undefined;
  /** A command that only reads. */
  readonly look?: Command | undefined;
  /** Sentences. Undefined: the `repair` of the message, unless `fix` is complete. */
  readonly advice?: string | undefined;
}
