const texts = (format: 'rule' | 'link', description: string): object => ({
  type: 'array',
  items: { type: 'string', format },
  description,
});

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
      normal: texts('rule', 'States that are meant, such as a pause'),
      down: texts('rule', 'States in which the service is down, or the wanted version is not live'),
      degraded: texts('rule', 'Problems that do not block'),
      healthy: texts('rule', 'States in which an object works'),
      deploys: { type: 'boolean', description: 'An observedGeneration that stays behind blocks' },
      needs: texts('link', 'Objects whose failure can explain a problem'),
      produces: texts('link', 'Objects that the controller creates'),
      parts: texts('link', 'Objects whose health the object sums up'),
      partsLabel: {
        type: 'string',
        minLength: 1,
        description: 'A label of workloads and Pods whose value names the object',
      },
      partsIf: texts('rule', 'The problems that a part can explain. Absent: all problems'),
      operator: {
        type: 'array',
        items: { type: 'string', minLength: 1 },
        description: 'Names of the workload of the operator',
      },
      repair: { type: 'string', minLength: 1, description: 'What to do about a problem, in sentences' },
    },
  },
} as const;
