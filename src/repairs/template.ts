import type { Ref } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import { connectionFlags, type NamedCluster } from './shell-line.ts';

/** The data of a report. */
export type Values = Readonly<Record<string, string | number>>;

/** Matches a placeholder of a repair: `{container}`, `{object.name}`. */
export const placeholder = /\{(\w+|object\.name|object\.namespace)\}/g;

/** Matches a program that talks to a cluster, with the start of its first argument. */
const client = /(?<=^|[\s(])(kubectl|helm)(?= [a-z-])/g;

/** Is the template advice? Advice begins with a capital letter, and has no command to paste. */
export const isSentence = (template: string): boolean =>
  /^[A-Z]/.test(template) && !/: (?:kubectl|helm) /.test(template);

const valuesOf = (data: Values, { name, namespace = '' }: Ref): Values => ({
  ...data,
  'object.name': name,
  'object.namespace': namespace,
});

/** Fills the values into advice. */
export function filledSentence(template: string, data: Values, object: Ref): string {
  const values: Values = { ...valuesOf(data, object), object: formatRef(object) };
  return template.replace(placeholder, (_, key: string) => String(values[key] ?? ''));
}

/**
 * Fills the values into the template of a command. Each value is filled in once, and is never searched for placeholders.
 * Each value is quoted for the place where the value stands.
 */
export function filledCommand(template: string, data: Values, object: Ref, connection: NamedCluster = {}): string {
  const { kind, namespace, name } = object;
  const values = valuesOf(data, object);
  const parts = new RegExp(`${placeholder.source}|${client.source}`, 'g');
  return template.replace(parts, (_, key: string | undefined, program: string, offset: number) => {
    const place = placeAfter(template.slice(0, offset));
    if (key === undefined) return [program, ...(place.quote ? [] : connectionFlags(program, connection))].join(' ');
    if (key === 'object') {
      const namespaceFlag = namespace === undefined ? '' : ` -n ${textAt(place, namespace)}`;
      return `${textAt(place, kind.toLowerCase())}/${textAt(place, name)}${namespaceFlag}`;
    }
    const value = values[key] ?? '';
    // The name of a Role can begin with a dash. kubectl would take such a name for a flag, even in quotes.
    const isTakenForFlag = place.beginsArgument && typeof value === 'string' && value.startsWith('-');
    return isTakenForFlag && !/flag|option|arg/i.test(key) ? 'NAME' : textAt(place, String(value));
  });
}

/** Where a placeholder stands, as a shell sees the repair. */
interface Place {
  /** The quote that is open: `'`, `"`, or the empty text. */
  readonly quote: string;
  /** The place is in a sentence or a comment, and no command has begun there. */
  readonly isProse: boolean;
  readonly beginsArgument: boolean;
}

/** The place that follows this start of a repair. A sentence begins with a capital letter, and a comment with `#`. */
function placeAfter(start: string): Place {
  const unclosed = start.replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"|(['"]).*/gs, (_, quote = '') => quote);
  const quote = /['"]$/.exec(unclosed)?.[0] ?? '';
  const [prose] = /^[A-Z].*|\s#\s.*/s.exec(start) ?? [];
  const isProse = prose !== undefined && !/\b(?:kubectl|kubeadm|helm) /.test(prose);
  return { quote, isProse, beginsArgument: !isProse && quote === '' && start.endsWith(' ') };
}

/**
 * Writes a value so that a shell takes the value as text. Values in prose are quoted too if they have special characters,
 * because people paste the whole line, and zsh has no comments on its command line.
 */
function textAt({ quote, isProse }: Place, value: string): string {
  // A line break would end a comment and begin another command.
  // Reports remove an escape sequence as a whole, so a control character could take the closing quote along.
  const text = value.replace(/\s+/g, ' ').replace(/\p{Cc}/gu, '\ufffd');
  // zsh replaces a word that begins with `=` by the path of a program.
  const isHarmless = isProse ? /^(?!.* [-=])(?!=)[\w ./:@=,+-]+$/.test(text) : /^(?!=)[\w./:@=,+-]+$/.test(text);
  if (isHarmless) return text;
  const escaped = text.replaceAll("'", `'\\''`);
  return quote === "'" ? escaped : `${quote}'${escaped}'${quote}`;
}
