import { namingOf } from './credential-name.ts';
import { isNoCredential, isObjectName, looksRandom, redacted } from './credential-value.ts';
import { redact } from './redact.ts';

/**
 * Fields of API objects that always contain names, digests or certificates. Checks compare these values, so they stay.
 */
const identifyingKeys = new Set([
  'apiVersion',
  'caBundle',
  'claimName',
  'containerID',
  'generateName',
  'image',
  'imageID',
  'kind',
  'name',
  'namespace',
  'nodeName',
  'resourceVersion',
  'secretName',
  'selector',
  'serviceAccountName',
  'uid',
]);

/**
 * Redacts the value of a field of an API object. The key decides: `password` hides every value, and `name` none.
 *
 * @param hasFreeKeys - True if people choose the keys, as in annotations and ConfigMaps. A key such as `name` then says
 * nothing about its value.
 */
export function redactMember(key: string, value: string, hasFreeKeys = false): string {
  if (identifyingKeys.has(key) && !hasFreeKeys) {
    const canHavePassword = value.includes('@') && value.includes('://');
    return canHavePassword ? redact(value) : value;
  }
  // `secretKey` names a key within a Secret: https://external-secrets.io/latest/api/spec/
  switch (key === 'secretKey' ? 'reference' : namingOf(key)) {
    case undefined:
      return redact(value);
    case 'vague':
      return looksRandom(value) ? redacted : redact(value);
    case 'reference':
      return isNoCredential(value) || isObjectName(value) ? value : redacted;
    default:
      return isNoCredential(value) ? value : redacted;
  }
}
