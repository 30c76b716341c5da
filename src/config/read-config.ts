import { failure, reasonOf } from '../errors.ts';
import { isData, type PlacedFile, readPlacedFile } from '../files/placed-file.ts';
import { validateFile } from '../files/validate-file.ts';
import { loadModule } from '../plugins/load-module.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { resolveWaivers } from '../waivers/read-waivers.ts';
import type { Config } from './config.ts';
import { configSchema } from './config-schema.ts';
import { validateSheets } from './sheet-schema.ts';

/**
 * Reads a configuration in YAML, JSON, TypeScript or JavaScript.
 *
 * @throws KubefaultError if the file cannot be read or parsed.
 */
export const readConfigFile = async (path: string): Promise<PlacedFile> =>
  isData(path) ? readPlacedFile(path, 'ERR_CONFIG_UNREADABLE') : await runConfigFile(path);

/** Runs a configuration in TypeScript or JavaScript. Errors name the field of a value, because its line is unknown. */
async function runConfigFile(path: string): Promise<PlacedFile> {
  try {
    const module = await loadModule(path);
    return {
      path,
      content: module['default'] ?? {},
      place: fields => (fields.length > 0 ? `${path} (${fields.join('.')})` : path),
    };
  } catch (error) {
    throw failure('ERR_CONFIG_UNREADABLE', { file: path, reason: reasonOf(error) });
  }
}

/**
 * Validates a configuration, including its waivers and the options of these checks.
 *
 * @throws KubefaultError with the position of the first error, what was expected and found, and the nearest valid name.
 */
export function validateConfig(file: PlacedFile, checks: Readonly<Record<string, AnyCheck>>): Config {
  validateFile(file, configSchema(checks), 'the configuration');
  const config = file.content as Config;
  validateSheets(file, config.customResources ?? []);
  resolveWaivers(file, config.waivers ?? [], checks);
  return config;
}
