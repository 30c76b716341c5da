const [quote, backslash, colon, openObject, closeObject] = Buffer.from('"\\:{}');

/** Lists of names, by the text of the names. There are only a few. */
const lists = new Map<string, readonly string[]>();

/**
 * The names at the first level of a managed field that begins at `start`: `metadata` and `spec` for
 * `{"f:metadata":{...},"f:spec":{...}}`. Checks see nothing else of a managed field. `end` is the offset behind the field.
 *
 * @throws SyntaxError if the text ends first.
 */
export function fieldNamesAt(json: Buffer, start: number): { readonly names: readonly string[]; readonly end: number } {
  let text = '';
  let depth = 0;
  let at = start;
  do {
    const byte = json[at];
    if (byte === quote) {
      const startOfName = at++;
      for (; json[at] !== quote && at < json.length; at++) if (json[at] === backslash) at++;
      if (depth === 1 && json[at + 1] === colon) text += `${text && ','}${json.toString('utf8', startOfName, at + 1)}`;
    } else if (byte === openObject) depth++;
    else if (byte === closeObject) depth--;
    else if (byte === undefined) throw new SyntaxError('unexpected end of JSON in a value');
    at++;
  } while (depth > 0);
  let names = lists.get(text);
  if (!names) {
    names = (JSON.parse(`[${text}]`) as readonly string[]).map(name => name.replace(/^f:/, ''));
    lists.set(text, Object.freeze(names));
  }
  return { names, end: at };
}
