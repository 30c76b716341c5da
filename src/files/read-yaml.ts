import { CORE_SCHEMA, loadAll, YAMLException } from 'js-yaml';
import { BrokenFile } from './broken-file.ts';

/** Custom resources have up to about 100 levels of nesting. `maxDepth` is far above that. */
const options = { schema: CORE_SCHEMA, maxDepth: 500 };

/**
 * Parses all YAML documents of a text, except empty documents.
 *
 * @throws BrokenFile if the text is not valid YAML, or if it is a template.
 */
export function readYaml(text: string): readonly unknown[] {
  try {
    const documents = loadAll(text, undefined, options).filter(value => value !== null && value !== undefined);
    if (text.includes('{{')) refuseTemplate(documents, text);
    // An alias is an asterisk before a name.
    if (/(?:^|[\s,[{])\*[^\s*]/.test(text)) refuseAliasBomb(documents, text);
    return documents;
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const { line = 0, column = 0 } = error.mark ?? {};
    throw new BrokenFile(error.reason, { line: line + 1, column: column + 1 });
  }
}

/** Refuses templates. YAML parses `{{ .Values.replicas }}` as an object whose key is an object. */
function refuseTemplate(documents: readonly unknown[], text: string): void {
  if (!JSON.stringify(documents).includes('"[object Object]":')) return;
  const line = text.slice(0, text.indexOf('{{')).split('\n').length;
  throw new BrokenFile('the file is an unrendered template', { line, column: 1 });
}

/** Refuses aliases of aliases: a few lines can stand for billions of objects. */
function refuseAliasBomb(documents: readonly unknown[], text: string): void {
  if (sizeOf(documents, new Map()) > 10 * text.length)
    throw new BrokenFile('the YAML aliases expand to far more than the size of the file', { line: 1, column: 1 });
}

/**
 * Counts a value and all values in it. An object to which aliases point counts once for each alias.
 *
 * @param known the sizes of the objects that are already counted
 */
function sizeOf(value: unknown, known: Map<object, number>): number {
  if (typeof value !== 'object' || value === null) return 1;
  let size = known.get(value);
  if (size === undefined) {
    // An object that contains itself finds this size, and counts as infinitely large.
    known.set(value, Number.POSITIVE_INFINITY);
    size = Object.values(value).reduce<number>((sum, field) => sum + sizeOf(field, known), 1);
    known.set(value, size);
  }
  return size;
}
