import { readFileSync } from 'node:fs';
import { Document, isMap, isNode, isScalar, LineCounter, parseAllDocuments, visit } from 'yaml';
import { failure, reasonOf } from '../errors.ts';
import { BrokenFile } from './broken-file.ts';
import { readText } from './unpack.ts';

/** Is this the name of a YAML or JSON file, and not of code? Windows Notepad appends `.txt`. */
export const isData = (path: string): boolean => /\.(?:ya?ml|json)(?:\.txt)?$/i.test(path);

/** The content of a file, with the position of each value for error messages. */
export interface PlacedFile {
  readonly path: string;
  readonly content: unknown;
  /** Returns `kubefault.config.yaml:3:5`, or `kubefault.config.ts (checks)` for code. */
  readonly place: (path: readonly (string | number)[], of: 'key' | 'value') => string;
}

/**
 * Reads a YAML or JSON file that people write.
 *
 * @throws KubefaultError if the file cannot be read (code `unreadable`), or if the syntax is wrong.
 */
export function readPlacedFile(
  path: string,
  unreadable: 'ERR_CONFIG_UNREADABLE' | 'ERR_WAIVERS_UNREADABLE',
): PlacedFile {
  const text = textOf(path, unreadable);
  const lines = new LineCounter();
  const positionOf = (offset: number): string => {
    const { line, col } = lines.linePos(offset);
    return `${path}:${line}:${col}`;
  };
  const refused = (offset: number, reason: string): Error =>
    failure('ERR_CONFIG_SYNTAX', { place: positionOf(offset), reason });
  const documents = parseAllDocuments(text, { lineCounter: lines, uniqueKeys: true, merge: false });
  for (const { errors } of documents)
    for (const { pos, message } of errors) throw refused(pos[0], message.split(' at line')[0] ?? '');
  // Empty documents are ignored, because editors and scripts leave `---` at the end.
  const [document = new Document(null), second] = documents.filter(({ contents }) => !isEmpty(contents));
  if (second) throw refused(second.range[0], 'expected one YAML document, found several');
  visit(document, {
    Alias: (_, { range }) => {
      throw refused(range?.[0] ?? 0, 'YAML aliases are not supported; write the value itself');
    },
  });
  return {
    path,
    content: document.toJS({ maxAliasCount: 0 }) ?? {},
    place: (path, of) => positionOf(offsetOf(document, path, of)),
  };
}

/** Reads a file as text. For the errors, see `readPlacedFile`. */
function textOf(path: string, unreadable: 'ERR_CONFIG_UNREADABLE' | 'ERR_WAIVERS_UNREADABLE'): string {
  try {
    const text = readText(readFileSync(path));
    return /\.json[c5]?$/i.test(path) ? withoutComments(text) : text;
  } catch (error) {
    if (error instanceof BrokenFile)
      throw failure('ERR_CONFIG_SYNTAX', { place: `${path}:${error.line}:${error.column}`, reason: error.message });
    throw failure(unreadable, { file: path, reason: reasonOf(error) });
  }
}

/** Replaces the comments in JSON by spaces, so that error messages still give the right position. */
const withoutComments = (text: string): string =>
  text.replace(/"(?:\\.|[^"\\])*"|\/\/.*|\/\*[\s\S]*?\*\//g, part =>
    part.startsWith('"') ? part : part.replace(/\S/g, ' '),
  );

/** Does a document hold nothing, or only `null`? */
const isEmpty = (contents: unknown): boolean => contents === null || (isScalar(contents) && contents.value === null);

/** Returns the offset of a value in the file, or of the key before the value. 0: the file has no such value. */
function offsetOf(document: Document, path: readonly (string | number)[], of: 'key' | 'value'): number {
  const nodeAt = (target: readonly (string | number)[]): unknown =>
    target.length > 0 ? document.getIn(target, true) : document.contents;
  const parent = of === 'key' ? nodeAt(path.slice(0, -1)) : undefined;
  const keys = isMap(parent) ? parent.items.map(({ key }) => key) : [];
  const node = keys.find(key => isNode(key) && key.toJSON() === path.at(-1)) ?? nodeAt(path);
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}
