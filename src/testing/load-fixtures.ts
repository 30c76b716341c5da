import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { failure } from '../errors.ts';
import type { RawObject } from '../sources/raw-object.ts';
import type { Fixtures } from './laws.ts';

/** The texts of the fixtures of one check, by the names of their files. */
export type FixtureFiles = Readonly<Record<string, string>>;

/** Reads the fixtures of one check. Each file is a cluster, and each YAML document in the file is an object. */
export const loadFixtures = async (folder: string): Promise<Fixtures> =>
  parseFixtures(await readFixtureFiles(folder), folder);

export async function readFixtureFiles(folder: string): Promise<FixtureFiles> {
  const names = await readdir(folder).catch(() => {
    throw failure('ERR_CONTRACT', { place: folder, reason: 'the folder of fixtures does not exist' });
  });
  const files: Record<string, string> = {};
  for (const name of names.toSorted()) {
    const path = join(folder, name);
    if (!name.endsWith('.yaml'))
      throw failure('ERR_CONTRACT', { place: path, reason: 'a fixture is a file NAME.yaml' });
    files[name] = await readFile(path, 'utf8');
  }
  return files;
}

export function parseFixtures(files: FixtureFiles, folder: string): Fixtures {
  const fixtures = new Map<string, readonly RawObject[]>();
  for (const [file, text] of Object.entries(files)) {
    const path = join(folder, file);
    const documents = parseAllDocuments(text, { uniqueKeys: true });
    const objects: RawObject[] = [];
    for (const document of documents) {
      const [error] = document.errors;
      if (error) throw failure('ERR_CONTRACT', { place: path, reason: error.message.split('\n')[0] ?? '' });
      const object: unknown = document.toJS();
      if (object !== null) objects.push(object as RawObject);
    }
    fixtures.set(file.slice(0, -'.yaml'.length), objects);
  }
  return fixtures;
}
