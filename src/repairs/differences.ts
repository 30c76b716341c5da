import type { ChangedField } from '../results/result.ts';
import { parseQuantity } from '../sdk/quantities.ts';
import { excerpt } from '../sdk/text.ts';

/** Stands for a value that checks cannot read. Two masked values may differ. */
const masked = '(masked)';

/** Decoding derives these fields from the masked value of an environment variable. */
const derived = /\.env\[.*\]\.references$/;

/** The values of an object by their path. Items with a name are found by the name, because their order can change. */
function valuesIn(value: unknown, path = '', values = new Map<string, string>()): Map<string, string> {
  if (typeof value === 'string') return values.set(path, value);
  if (typeof value !== 'object' || value === null) return values.set(path, JSON.stringify(value));
  if (Array.isArray(value)) {
    if (value.every(item => typeof item !== 'object')) return values.set(path, JSON.stringify(value));
    const names = value.map(item => Object.getOwnPropertyDescriptor(item, 'name')?.value as unknown);
    const areNamed = new Set(names.filter(name => typeof name === 'string')).size === value.length;
    for (const [i, item] of value.entries()) valuesIn(item, `${path}[${areNamed ? String(names[i]) : i}]`, values);
    return values;
  }
  const fields = Object.entries(Object.getOwnPropertyDescriptors(value));
  for (const [key, field] of fields) {
    const inner = path === '' ? key : `${path}.${key}`;
    if (field.get) values.set(inner, masked);
    else if (!(key === 'name' && path.endsWith(`[${field.value}]`) && fields.length > 1))
      valuesIn(field.value, inner, values);
  }
  return values;
}

/** The API server writes a quantity in its own way: `0.5` becomes `500m`. */
function isSame(from: string | undefined, to: string | undefined): boolean {
  const amount = parseQuantity(from ?? '');
  return from === to || (amount !== undefined && amount === parseQuantity(to ?? ''));
}

/** The fields that differ between two states of an object. */
export function differences(before: object, after: object): readonly ChangedField[] {
  const [earlier, later] = [valuesIn(before), valuesIn(after)];
  return [...new Set([...later.keys(), ...earlier.keys()])].flatMap(path => {
    const [from, to] = [earlier.get(path), later.get(path)];
    if (isSame(from, to) || derived.test(path)) return [];
    return { path, ...(from !== undefined && { from: excerpt(from) }), ...(to !== undefined && { to: excerpt(to) }) };
  });
}

/** The masked values of an object, as if each had changed. */
export const maskedFields = (object: object): readonly ChangedField[] =>
  [...valuesIn(object)].flatMap(([path, value]) => (value === masked ? { path, from: masked, to: masked } : []));

/** Is the changed field one of the `fields` of a check? `container` is the container that the finding is about. */
export function touches({ path }: ChangedField, fields: readonly string[], container: string | undefined): boolean {
  const [, changedContainer, below = ''] = /[cC]ontainers\[([^\]]*)\](.*)/.exec(path) ?? [];
  const steps = (text: string): string => `.${text.replace(/\[[^\]]*\]/g, '')}.`;
  const isOfContainer =
    changedContainer !== undefined && ['*', container ?? changedContainer].includes(changedContainer);
  return fields.some(field =>
    field.startsWith('container.')
      ? isOfContainer && steps(`container${below}`).startsWith(`.${field}.`)
      : steps(path).includes(`.${field}.`),
  );
}
