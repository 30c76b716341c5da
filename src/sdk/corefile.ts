/** A plugin in the configuration of CoreDNS, such as `forward . /etc/resolv.conf`. */
export interface CorefilePlugin {
  readonly name: string;
  readonly args: readonly string[];
  /** The lines in the block of the plugin, as words. */
  readonly options: readonly (readonly string[])[];
  /** The names that the server block answers: `.`, `cluster.local`. */
  readonly zones: readonly string[];
}

/** Matches a word with or without quotes. A word that begins with `#` begins a comment. */
const word = /"((?:[^"\\]|\\.)*)"|([^\s"]+)/g;

/** Reads the plugins of a Corefile. Plugins of imported files are left out. https://coredns.io/manual/configuration/ */
export function pluginsIn(corefile: string): readonly CorefilePlugin[] {
  const plugins: (CorefilePlugin & { readonly options: (readonly string[])[] })[] = [];
  let zones: readonly string[] = [];
  let depth = 0;
  for (const line of corefile.split('\n')) {
    const words = wordsIn(line);
    const opens = words.at(-1) === '{';
    const [name = '', ...args] = opens ? words.slice(0, -1) : words;
    if (name === '}') depth--;
    else if (words.length === 0) continue;
    else if (depth === 0) zones = [name, ...args].map(zoneOf);
    else if (depth === 1) plugins.push({ name, args, options: [], zones });
    else if (depth === 2) plugins.at(-1)?.options.push([name, ...args]);
    if (opens) depth++;
  }
  return plugins;
}

function wordsIn(line: string): readonly string[] {
  const words = [...line.matchAll(word)].map(([, quoted, plain = '']) => quoted ?? plain);
  const comment = words.findIndex(text => text.startsWith('#'));
  return comment === -1 ? words : words.slice(0, comment);
}

/** `cluster.local` for `dns://cluster.local.:53,`. The root is `.`. */
const zoneOf = (text: string): string =>
  text
    .replace(/^\w+:\/\//, '')
    .replace(/,$/, '')
    .replace(/:\d+$/, '')
    .replace(/(?<=.)\.$/, '');

/** Does a zone contain a host? The root contains all hosts. The zone may end with a dot. */
export function isInZone(host: string, zone: string): boolean {
  const name = zone.replace(/\.$/, '');
  return name === '' || host === name || host.endsWith(`.${name}`);
}
