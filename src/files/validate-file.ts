import { Ajv2020, type ErrorObject } from 'ajv/dist/2020.js';
import { failure } from '../errors.ts';
import { parseDuration } from '../text/duration.ts';
import { nearest } from '../text/nearest.ts';
import type { PlacedFile } from './placed-file.ts';

/**
 * Validates a file by a JSON Schema. `what` names the file in messages, such as "the configuration".
 *
 * @throws KubefaultError with the position of the first error, what was expected and found, and the nearest valid name.
 */
export function validateFile(file: PlacedFile, schema: object, what: string): void {
  // The schema contains options of plugins. If a plugin uses an unknown keyword, `compile` throws, and its author
  // notices.
  const ajv = new Ajv2020({ allErrors: true, verbose: true });
  ajv.addFormat('duration', { type: 'string', validate: (text: string) => parseDuration(text) !== undefined });
  const validate = ajv.compile(schema);
  if (validate(file.content)) return;
  const [error] = (validate.errors ?? []).toSorted((a, b) => usefulness(b) - usefulness(a));
  if (!error) throw new Error(`${what} was refused without a reason`);
  const path = pathOf(error);
  const isWaiver = path[0] === 'waivers' || what === 'the waivers file';
  throw failure(isWaiver ? 'ERR_WAIVER_INVALID' : 'ERR_CONFIG_INVALID', placeAndReason(file, error, path, what));
}

/**
 * Ranks the errors of one file. The user sees only the error with the highest rank. This is the error of the deepest
 * value: `waivers.0.on` helps more than `waivers`. At equal depth, an error of an `anyOf` helps less, because the
 * validator reports all alternatives that do not match.
 */
const usefulness = ({ instancePath, schemaPath, keyword }: ErrorObject): number => {
  const depth = instancePath.split('/').length;
  const isOfAlternative = keyword === 'anyOf' || (keyword === 'type' && schemaPath.includes('/anyOf/'));
  return isOfAlternative ? depth - 0.5 : depth;
};

/** Converts the JSON pointer of an error to a path: `/waivers/0/on` becomes `['waivers', 0, 'on']`. */
const pathOf = ({ instancePath }: ErrorObject): readonly (string | number)[] =>
  instancePath
    .split('/')
    .slice(1)
    .map(part => part.replaceAll('~1', '/').replaceAll('~0', '~'))
    .map(part => (/^\d+$/.test(part) ? Number(part) : part));

/** Returns the position of an error, and the reason: `severity must be one of low, high, found "hgih"`. */
function placeAndReason(
  file: PlacedFile,
  error: ErrorObject,
  path: readonly (string | number)[],
  what: string,
): { place: string; reason: string } {
  const at = path.length > 0 ? path.join('.') : what;
  const found = JSON.stringify(error.data) ?? 'nothing';
  const params = error.params as Record<string, unknown>;
  const atValue = (reason: string): { place: string; reason: string } => ({ place: file.place(path, 'value'), reason });
  switch (error.keyword) {
    case 'additionalProperties': {
      const name = String(params['additionalProperty']);
      const known = Object.keys((error.parentSchema?.['properties'] ?? {}) as object);
      const best = nearest(name, known);
      const allowed = known.length > 0 && known.length <= 20 ? `; valid fields: ${known.join(', ')}` : '';
      return {
        place: file.place([...path, name], 'key'),
        reason: `${at} has no field "${name}"${best ? `; did you mean "${best}"?` : allowed}`,
      };
    }
    case 'enum': {
      const allowed = (params['allowedValues'] as readonly unknown[]).map(String);
      const best = nearest(String(error.data), allowed);
      return atValue(
        `${at} must be one of ${allowed.join(', ')}, found ${found}${best ? `; did you mean "${best}"?` : ''}`,
      );
    }
    case 'format':
      return atValue(`${at} must be a ${String(params['format'])} such as "90s" or "1h30m", found ${found}`);
    case 'type':
      return atValue(`${at} must be of type ${String(params['type'])}, found ${found.slice(0, 60)}`);
    case 'pattern':
      if (params['pattern'] === notBlank) return atValue(`${at} must not be empty`);
  }
  return atValue(`${at} ${error.message ?? 'is not valid'}, found ${found.slice(0, 60)}`);
}

/** The pattern of a text that must not be blank. */
export const notBlank = String.raw`\S`;
