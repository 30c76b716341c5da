import { notBlank } from '../files/validate-file.ts';

type JsonSchema = { readonly [keyword: string]: unknown };

const text = (description: string): JsonSchema => ({ type: 'string', pattern: notBlank, description });

/** The schema of the field `waivers`, in a file of waivers and in the configuration. */
export const waiverList: JsonSchema = {
  type: 'array',
  description: 'Findings and gaps that are accepted temporarily: they are reported, and do not block',
  items: {
    type: 'object',
    additionalProperties: false,
    required: ['check', 'reason', 'owner', 'until'],
    dependentRequired: { of: ['verdict'] },
    properties: {
      check: text('Id or glob of the checks'),
      on: text('The object: Service shop/cart, Pod shop/*, Node worker-1. Use the name from the report'),
      message: text('One message of the check'),
      key: text('The key of one finding on the object, such as a container or a port'),
      verdict: { enum: ['inconclusive'], description: 'Accept what the check cannot see or decide' },
      of: text('With verdict: accept only gaps of this resource or document, such as v1/Pod'),
      reason: text('Why this is accepted'),
      owner: text('Who is responsible for this waiver'),
      until: text('When the waiver expires: 2027-01-31 (at the end of that day in UTC), or 2027-01-31T18:00:00Z'),
    },
  },
};

/** The schema of a file of waivers. `npm run generate` writes `waivers.schema.json` from this value. */
export const waiversSchema: JsonSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  $id: 'urn:kubefault:waivers:1',
  title: 'Waivers of kubefault',
  type: 'object',
  additionalProperties: false,
  required: ['waivers'],
  properties: { $schema: { type: 'string' }, waivers: waiverList },
};
