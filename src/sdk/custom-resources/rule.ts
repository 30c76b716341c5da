import { parseDuration } from '../../text/duration.ts';
import { shifted } from '../time.ts';
import { type CustomObject, fieldsAt, isTimestamp, type StatusField, scalarText } from './fields.ts';

/** One comparison of a rule: `Ready=False`, `!status.artifact`, `status.notAfter<now`. */
interface Term {
  readonly path: string;
  /** `set` and `unset` have no operand. */
  readonly operator: '=' | '!=' | '<' | 'set' | 'unset';
  readonly operand: string;
}

/** Terms that all have to match: `Ready=False and Ready.reason!=Paused for 15m`. */
export interface SheetRule {
  readonly terms: readonly Term[];
  /** For how many milliseconds the state is no problem. */
  readonly deadline: number | undefined;
}

/** Matches the path of a field. The path of a condition begins with its type. */
export const pathPattern = String.raw`(?:[A-Z]\w*|apiVersion|metadata|spec|status)(?:\.[\w-]+|\.\*|\[\d*\]|\["[^"]+"\])*`;
const termPattern = new RegExp(
  `^(?:!(?<unset>${pathPattern})|(?<path>${pathPattern})(?: ?(?<operator>!?=|<) ?(?<operand>[^= ].*))?)$`,
);
const limitPattern = new RegExp(String.raw`^(?:now(?:\+(?:\d+[hms])+)?|\d+|${pathPattern})$`);

const rules = new Map<string, SheetRule | undefined>();

/** Undefined: the text is no rule. */
export function parseRule(text: string): SheetRule | undefined {
  if (!rules.has(text)) rules.set(text, parse(text));
  return rules.get(text);
}

function parse(text: string): SheetRule | undefined {
  const [, body = text, duration] = /^(.*) for (\d\w*)$/.exec(text) ?? [];
  const deadline = duration === undefined ? undefined : parseDuration(duration);
  const terms = body.split(' and ').map((term): Term | undefined => {
    const {
      unset,
      path = unset,
      operator = unset ? 'unset' : 'set',
      operand = '',
    } = termPattern.exec(term)?.groups ?? {};
    // A value can have spaces. These signs show that the writer meant no value.
    const isValue = !/[=<>]| (?:for|or) /.test(operand);
    const isValid = path !== undefined && (operator === '<' ? limitPattern.test(operand) : isValue);
    return isValid ? { path, operator: operator as Term['operator'], operand } : undefined;
  });
  if (terms.includes(undefined) || (duration !== undefined && deadline === undefined)) return undefined;
  return { terms: terms as readonly Term[], deadline };
}

/** The paths of all fields that a rule reads. */
export const pathsOfRule = (text: string): readonly string[] =>
  (parseRule(text)?.terms ?? []).flatMap(({ path, operator, operand }) =>
    operator === '<' && !/^(?:now|\d)/.test(operand) ? [path, operand] : [path],
  );

/** Is the timestamp further in the past than these milliseconds? */
export type IsOlder = (timestamp: string, than: number) => boolean;

/** What a rule has found in an object. */
export interface RuleMatch {
  readonly rule: string;
  /** The fields that the terms have matched, in the order of the terms. */
  readonly fields: readonly StatusField[];
  /** When a time in the object has passed, for a rule that compares with `now`. */
  readonly passed: string | undefined;
  readonly deadline: number | undefined;
}

/** Undefined: the object does not match the rule. */
export function matchRule(rule: string, object: CustomObject, older: IsOlder): RuleMatch | undefined {
  const { terms = [], deadline } = parseRule(rule) ?? {};
  const fields: StatusField[] = [];
  let passed: string | undefined;
  for (const term of terms) {
    const field = fieldsAt(object, term.path).find(found => matchesTerm(term, found.value, object, older));
    if ((field === undefined) !== (term.operator === 'unset')) return undefined;
    if (!field) continue;
    fields.push(field);
    const ahead = aheadOf(term);
    if (ahead !== undefined) passed ??= shifted(scalarText(field.value), -ahead);
  }
  return terms.length > 0 ? { rule, fields, passed, deadline } : undefined;
}

/** The milliseconds in `<now+24h`. Undefined: the term compares with no time. */
const aheadOf = ({ operator, operand }: Term): number | undefined =>
  operator === '<' && operand.startsWith('now') ? (parseDuration(operand.slice('now+'.length)) ?? 0) : undefined;

function matchesTerm(term: Term, value: unknown, object: CustomObject, older: IsOlder): boolean {
  const { operator, operand } = term;
  const text = scalarText(value);
  if (operator === 'set' || operator === 'unset') return isSet(value);
  if (operator === '=') return typeof value !== 'object' && patternOf(operand).test(text);
  if (operator === '!=') return text !== '' && !patternOf(operand).test(text);
  const ahead = aheadOf(term);
  if (ahead !== undefined) return isTimestamp(text) && older(shifted(text, -ahead), 0);
  const limit = /^\d/.test(operand) ? operand : scalarText(fieldsAt(object, operand)[0]?.value);
  return Number.parseFloat(text) < Number.parseFloat(limit);
}

/** Go leaves out or keeps empty values, depending on the field. Both mean the same. */
const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value) && value !== 'False';

const patterns = new Map<string, RegExp>();

/** `|` separates values, and `*` stands for any text. Case does not matter. */
function patternOf(values: string): RegExp {
  const pattern =
    patterns.get(values) ??
    new RegExp(`^(?:${values.replace(/[\\^$.?+()[\]{}]/g, '\\$&').replaceAll('*', '.*')})$`, 'is');
  patterns.set(values, pattern);
  return pattern;
}
