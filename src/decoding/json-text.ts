const [quote, backslash, comma, openObject, closeObject, openList, closeList] = Buffer.from('"\\,{}[]');

/**
 * Returns the offset behind the JSON value that begins at `start`.
 *
 * @throws SyntaxError if the text ends first.
 */
export function afterValue(json: Buffer, start: number): number {
  const first = json[start];
  if (first === quote) return afterString(json, start);
  const isNested = first === openObject || first === openList;
  for (let at = start, depth = 0; at < json.length; at++) {
    const byte = json[at];
    const isClosing = byte === closeObject || byte === closeList;
    // A number, a boolean or a null ends before the next comma or closing bracket.
    if (!isNested && (byte === comma || isClosing)) return at;
    if (byte === quote) at = afterString(json, at) - 1;
    else if (byte === openObject || byte === openList) depth++;
    else if (isClosing && --depth === 0) return at + 1;
  }
  throw new SyntaxError('unexpected end of JSON in a value');
}

/** Returns the offset behind the string that begins at `start`. */
function afterString(json: Buffer, start: number): number {
  for (let at = start + 1; at < json.length; at++) {
    const byte = json[at];
    if (byte === quote) return at + 1;
    // The byte behind a backslash is escaped, so that it ends no string.
    if (byte === backslash) at++;
  }
  throw new SyntaxError('unexpected end of JSON in a string');
}

/** The first bytes of strings, numbers and booleans. */
const firstBytes = new Set<number | undefined>(Buffer.from('"-0123456789tf'));

/** Does a string, a number or a boolean begin here? */
export const isScalar = (json: Buffer, start: number): boolean => firstBytes.has(json[start]);

/** Parses the string, number or boolean between two offsets. */
export function scalarOf(json: Buffer, start: number, end: number): unknown {
  if (json[start] === quote) {
    // A string of plain ASCII without escapes needs no JSON.parse, which takes longer.
    const text = json.toString('latin1', start + 1, end - 1);
    if (/^[ !#-[\]-~]*$/.test(text)) return text;
  }
  return JSON.parse(json.toString('utf8', start, end));
}
