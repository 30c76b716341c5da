import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

export interface Export {
  readonly name: string;
  readonly isType: boolean;
  /** The first sentence of the comment. Empty if there is no comment. */
  readonly summary: string;
}

/** What a source file declares and exports. */
export async function exportsOf(file: string): Promise<readonly Export[]> {
  const declaration =
    /^(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n)?export (const|(?:async )?function\*?|class|type|interface) (\w+)/gm;
  return [...(await readFile(file, 'utf8')).matchAll(declaration)].map(([, comment = '', keyword, name = '']) => {
    const plain = comment
      .replace(/\n \* [-@][\s\S]*$/, '')
      .replace(/\s+\*?\s*/g, ' ')
      .trim();
    const summary = /^.*?[.?](?= [A-Z`]|$)/.exec(plain)?.[0] ?? plain.replace(/:$/, '.');
    return { name, isType: keyword === 'type' || keyword === 'interface', summary };
  });
}

/** What an index file exports by name from other files. */
export async function reexportsOf(index: string): Promise<readonly Export[]> {
  const lists = [...(await readFile(index, 'utf8')).matchAll(/^export (?:type )?\{([^}]*)\} from '([^']+)'/gm)];
  const found = lists.map(async ([, list = '', file = '']) => {
    const names = list.split(',').map(name => name.trim().replace(/^type /, ''));
    return (await exportsOf(join(index, '..', file))).filter(({ name }) => names.includes(name));
  });
  return (await Promise.all(found)).flat();
}
