import { failure } from '../errors.ts';
import type { PlacedFile } from '../files/placed-file.ts';
import { parseLink } from '../sdk/custom-resources/links.ts';
import { parseRule } from '../sdk/custom-resources/rule.ts';
import type { Sheet } from '../sdk/custom-resources/sheet.ts';

const texts = (description: string): object => ({ type: 'array', items: { type: 'string' }, description });

/** The JSON Schema of the sheets for custom kinds. */
export const sheetList = {
  type: 'array',
  description: 'Sheets that say when the objects of a custom kind work',
  items: {
    type: 'object',
    additionalProperties: false,
    required: ['group'],
    properties: {
      group: {
        type: 'string',
        pattern: '^(\\*\\.)?[a-z0-9-]+(\\.[a-z0-9-]+)+$',
        description: 'The API group, without a version',
      },
      kind: { type: 'string', pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Absent: all kinds of the group' },
      plural: { type: 'string', pattern: '^[a-z0-9-]+$', description: 'The name in URLs, if the plural is irregular' },
      clusterScoped: { type: 'boolean', description: 'The objects have no namespace' },
      ignore: { type: 'boolean', description: 'Runs do not list the objects' },
      normal: texts('States that are meant, such as a pause'),
      down: texts('States in which the service is down, or the wanted version is not live'),
      degraded: texts('Problems that do not block'),
      healthy: texts('States in which an object works'),
      deploys: { type: 'boolean', description: 'An observedGeneration that stays behind blocks' },
      needs: texts('Objects whose failure can explain a problem'),
      produces: texts('Objects that the controller creates'),
      parts: texts('Objects whose health the object sums up'),
      partsLabel: {
        type: 'string',
        minLength: 1,
        description: 'A label of workloads and Pods whose value names the object',
      },
      partsIf: texts('The problems that a part can explain. Absent: all problems'),
      operator: {
        type: 'array',
        items: { type: 'string', minLength: 1 },
        description: 'Names of the workload of the operator',
      },
      repair: { type: 'string', minLength: 1, description: 'What to do about a problem, in sentences' },
    },
  },
} as const;

const languages = [
  {
    fields: ['normal', 'down', 'degraded', 'healthy', 'partsIf'],
    parse: parseRule,
    expected: 'a rule such as "Ready=False" or "status.phase!=Running for 15m"',
  },
  { fields: ['needs', 'produces', 'parts'], parse: parseLink, expected: 'a link such as "Secret spec.secretName"' },
] as const;

/**
 * Validates the rules and links of sheets that match the schema.
 *
 * @throws KubefaultError with the position of the first invalid text.
 */
export function validateSheets(file: PlacedFile, sheets: readonly Sheet[]): void {
  for (const [i, sheet] of sheets.entries())
    for (const { fields, parse, expected } of languages)
      for (const field of fields) {
        const invalid = (sheet[field] ?? []).findIndex(text => parse(text) === undefined);
        if (invalid < 0) continue;
        const path = ['customResources', i, field, invalid];
        const reason = `${path.join('.')} must be ${expected}, found ${JSON.stringify(sheet[field]?.[invalid])}`;
        throw failure('ERR_CONFIG_INVALID', { place: file.place(path, 'value'), reason });
      }
}
