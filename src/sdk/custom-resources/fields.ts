import { isDropped, segments } from '../../resources/field-path.ts';
import type { KubeObject } from '../../resources/wire.ts';
import { ifSeen } from '../define-check.ts';
import { excerpt } from '../text.ts';

/** A status can have any form, so no field has a type. */
export type CustomObject = KubeObject<string, {}> & { readonly spec?: unknown; readonly status?: unknown };

export type StatusPart = Readonly<Record<string, unknown>>;

export const hasFields = (value: unknown): value is StatusPart =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The keys of the fields that decoding has kept. */
export const keptKeys = (value: unknown): readonly string[] =>
  hasFields(value) ? Object.keys(value).filter(key => !isDropped(value, key)) : [];

/** A field that decoding has kept. Undefined: the field is missing or dropped. */
export const kept = (value: unknown, key: string): unknown =>
  hasFields(value) && Object.hasOwn(value, key) && !isDropped(value, key) ? value[key] : undefined;

/** The items of a list. A dropped item is undefined. Any other value has no items. */
export const itemsIn = (list: unknown): readonly unknown[] =>
  Array.isArray(list) ? Array.from(list.keys(), i => (isDropped(list, i) ? undefined : (list[i] as unknown))) : [];

/** A text, a number or a boolean as text. Other values become the empty text. */
export const scalarText = (value: unknown): string =>
  ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : '';

/** A value in a custom object. */
export interface StatusField {
  /** `status.listeners[https].attachedRoutes`, or the type of a condition. */
  readonly name: string;
  /** The value of a condition is its status. */
  readonly value: unknown;
  /** The condition, or the object that has the field. A message and a time can be there. */
  readonly holder: StatusPart;
  readonly isCondition?: true;
}

/** The conditions in a status, or in a part of it. If a type is repeated, the last condition counts. */
export function conditionsIn(holder: unknown, place = ''): readonly StatusField[] {
  const conditions = kept(holder, 'conditions');
  const typed = itemsIn(conditions)
    .filter(hasFields)
    .map(condition => {
      // Argo CD lists only conditions that are true, and gives them no status.
      const status = scalarText(condition['status'] ?? 'True').replace(/^(?:true|false)$/, capitalized);
      const type = scalarText(condition['type']);
      return [type, { name: `${place}${type}`, value: status, holder: condition, isCondition: true }] as const;
    });
  return [...new Map(typed).values()];
}

const capitalized = (word: string): string => `${word.charAt(0).toUpperCase()}${word.slice(1)}`;

/** The steps of a path in a sheet. A path that begins with a capital letter begins with the type of a condition. */
export const stepsOf = (path: string): readonly string[] =>
  /^[A-Z]/.test(path) ? ['status', 'conditions', ...segments(path)] : segments(path);

/** All values at a path. A dropped field on the way is a gap. */
export const fieldsAt = (object: CustomObject, path: string): readonly StatusField[] =>
  descend({ name: '', value: object, holder: {} }, stepsOf(path));

function descend(field: StatusField, [step, ...rest]: readonly string[]): readonly StatusField[] {
  if (step === undefined) return [field];
  const { name } = field;
  const value = field.isCondition ? field.holder : field.value;
  if (step === '[]') return itemsOf(field).flatMap(item => descend(item, rest));
  if (Array.isArray(value)) return itemsOf(field).flatMap((item, i) => (String(i) === step ? descend(item, rest) : []));
  if (step === '*')
    return Object.keys(hasFields(value) ? value : {}).flatMap(key =>
      key === step ? [] : descend(field, [key, ...rest]),
    );
  if (!hasFields(value) || !Object.hasOwn(value, step)) return [];
  const next = { name: name ? `${name}.${step}` : step, value: value[step], holder: value };
  const [type, ...below] = rest;
  if (step !== 'conditions' || type === undefined || type === '[]') return descend(next, rest);
  const place = name === 'status' ? '' : `${name} `;
  return conditionsIn(value, place)
    .filter(condition => condition.name === `${place}${type}`)
    .flatMap(condition => descend(condition, below));
}

/** The items of a list, each with its name or its index. */
export const itemsOf = ({ name, value, holder }: StatusField): readonly StatusField[] =>
  itemsIn(value).map((item, i) => ({
    name: `${name}[${scalarText(kept(item, 'name')) || i}]`,
    value: item,
    holder,
  }));

/** Fields beside a state that give its reason, and fields that say when it began. */
export const reasonKeys = ['reason', 'phaseReason', 'failureReason'];
export const messageKeys = ['message', 'errorMessage', 'failureMessage', 'error', 'lastMessage', 'description'];
export const timeKeys = ['lastTransitionTime', 'lastChanged', 'finishedAt', 'completionTimestamp', 'completionTime'];

/** Says what a field is, and why: `Ready is False: DoesNotExist: Secret shop/tls does not exist`. */
export function formatField({ name, value, holder }: StatusField): string {
  const texts = (Array.isArray(value) ? itemsIn(value) : [value]).map(item =>
    scalarText(hasFields(item) ? kept(item, 'message') : item),
  );
  const text = texts.filter(Boolean).join(', ') || 'set';
  const beside = (keys: readonly string[]): string | undefined =>
    keys.map(key => scalarText(ifSeen(() => kept(holder, key)))).find(found => found !== '' && found !== text);
  const parts = new Set([`${name} is ${text}`, beside(reasonKeys), beside(messageKeys)]);
  return excerpt([...parts].filter(Boolean).join(': '), 300);
}

export const isTimestamp = (text: string): boolean => /^\d{4}-\d\d-\d\dT/.test(text) && !Number.isNaN(Date.parse(text));

/** When a field got its value. Undefined: no field beside it says so. */
export const timeBeside = ({ holder }: StatusField): string | undefined =>
  timeKeys.map(key => scalarText(kept(holder, key))).find(isTimestamp);
