import { redacted } from '../redaction/credential-value.ts';
import { redactMember } from '../redaction/redact-member.ts';
import { lastApplied } from '../resources/applied.ts';

/** Fields whose keys people choose. They get no prototype, so that `labels.constructor` is a label, not a function. */
export const maps = new Set([
  'labels',
  'annotations',
  'matchLabels',
  'nodeSelector',
  'data',
  'binaryData',
  'capacity',
  'allocatable',
  'requests',
  'limits',
]);

/** Fields whose values checks compare, such as labels and selectors. Redaction does not change these values. */
const compared = new Set([
  'labels',
  'matchLabels',
  'matchExpressions',
  'matchFields',
  'nodeSelector',
  'selector',
  'tolerations',
  'taints',
  'ownerReferences',
  'finalizers',
  'managedFields',
  'capacity',
  'allocatable',
  'requests',
  'limits',
]);

/** Fields that are often equal in thousands of objects. Equal fields are kept in memory once. */
export const common = new Set([
  'labels',
  'matchLabels',
  'owns',
  'ownerReferences',
  'nodeSelector',
  'tolerations',
  'resources',
  'securityContext',
  'ports',
  'hostIPs',
]);

type Json = { [field: string]: unknown };

/**
 * How to redact the strings of an object. `by-key`: by their text and their key, which the API defines. `by-free-key`:
 * the same, but people chose the keys. `as-annotations`: like `by-free-key`, and copies of objects are removed. `none`: not at all, because checks compare these strings.
 */
export type Redaction = 'by-key' | 'by-free-key' | 'as-annotations' | 'none';

/**
 * How to redact the strings in the field `key`. `above` says how to redact the strings beside this field. `isMap`:
 * the field is an object whose keys people choose.
 */
export function redactionBelow(key: string, isMap: boolean, above: Redaction): Redaction {
  // Checks compare the `selector` of a Service. In a ConfigMap, a key `selector` means nothing, because people chose
  // the key.
  if (above === 'none' || (compared.has(key) && above === 'by-key')) return 'none';
  if (!isMap) return 'by-key';
  return key === 'annotations' ? 'as-annotations' : 'by-free-key';
}

/**
 * Matches an annotation that may hold the masked values of an object. kapp, Rancher, OpenShift and many operators keep a
 * copy of the manifest there. A copy has one of the masked fields, as JSON, YAML or a diff. Or the copy is base64 of gzip,
 * of zip or of JSON.
 */
const copyOfObject =
  /^(?:H4sI|UEsDB|eyJ)[A-Za-z0-9+/]{16,}={0,2}$|"(?:env|data|stringData|binaryData)\\*"\s*:|^[\d, +-]*(?:env|data|stringData|binaryData):/m;

/** Returns the string `key` of an object without credentials. */
export function safeText(object: Json, key: string, text: string, redaction: Redaction): string {
  if (redaction === 'none') return text;
  if (redaction === 'as-annotations' && key !== lastApplied && copyOfObject.test(text)) return redacted;
  const name = key === 'value' ? (nameOfValue(object) ?? key) : key;
  return redactMember(name, text, redaction !== 'by-key');
}

/** The name that belongs to the field `value`: `DB_PASSWORD` in `{ name: 'DB_PASSWORD', value: 'x' }`. */
function nameOfValue({ name, key }: Json): string | undefined {
  if (typeof name === 'string') return name;
  return typeof key === 'string' ? key : undefined;
}

/**
 * An object without a prototype, for keys that people choose. An object of `Object.create(null)` would take six times the
 * memory, and reading its fields four times the time.
 */
export const emptyMap = (): Json => Object.setPrototypeOf({}, null);
