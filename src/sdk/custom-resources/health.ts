import { lastManaged, lastWritten, latest } from '../time.ts';
import {
  type CustomObject,
  conditionsIn,
  fieldsAt,
  formatField,
  hasFields,
  kept,
  type StatusField,
  scalarText,
  timeBeside,
} from './fields.ts';
import { type IsOlder, matchRule, pathsOfRule, type RuleMatch } from './rule.ts';
import type { Sheet } from './sheet.ts';

/** A problem that the status of an object reports. */
export interface StatusProblem {
  /** `Ready is False: DoesNotExist: Secret shop/tls does not exist` */
  readonly text: string;
  /** RFC 3339. Undefined: the object has no time at all. */
  readonly since: string | undefined;
}

/** Describes the fields that show a problem. The first field dates the problem. */
export function problemIn(object: CustomObject, fields: readonly StatusField[], passed?: string): StatusProblem {
  const { metadata, status } = object;
  // The text of a condition has its reason already.
  const shown = fields.filter(
    ({ holder }, i) => !fields.slice(0, i).some(first => first.isCondition && first.holder === holder),
  );
  const texts = shown.map((field, i) => formatField(i === 0 || field.isCondition ? field : { ...field, holder: {} }));
  const hasPassed =
    fields.length === 1 && passed !== undefined && Date.parse(passed) === Date.parse(scalarText(fields[0]?.value));
  const began =
    passed ??
    fields.map(timeBeside).find(Boolean) ??
    lastManaged(metadata, 'status') ??
    latest(conditionsIn(status).flatMap(condition => timeBeside(condition) ?? []));
  // The schema of a Gateway gives its first conditions the year 1970.
  return {
    text: `${texts.join('; ')}${hasPassed ? ', which has passed' : ''}`,
    since: began && latest([began, metadata.creationTimestamp ?? began]),
  };
}

/** The generation that the controller has last seen, if that is not the present generation. */
export function generationBehind({ metadata: { generation = 0 }, status }: CustomObject): number | undefined {
  const observed = [status, ...conditionsIn(status).map(({ holder }) => holder)]
    .map(holder => scalarText(kept(holder, 'observedGeneration')))
    .filter(text => /^\d+$/.test(text))
    .map(Number);
  return observed.length > 0 && Math.max(...observed) < generation ? Math.max(...observed) : undefined;
}

/** What its sheet says about an object. */
export type SheetHealth =
  | { readonly state: 'normal'; readonly rule: string }
  /** No rule finds a problem, and the sheet does not say what is healthy. */
  | { readonly state: 'not-failing' }
  | { readonly state: 'healthy' }
  | { readonly state: 'not-understood' }
  | { readonly state: 'no-status' }
  | { readonly state: 'behind'; readonly observed: number; readonly since: string | undefined }
  /** `progressing`: the state becomes a problem after `deadline` milliseconds. */
  | (StatusProblem & {
      readonly state: 'down' | 'degraded' | 'progressing';
      readonly deadline: number | undefined;
      /** True if the mere passing of time has made the state a problem. A stopped operator can cause that. */
      readonly isOverdue: boolean;
    });

/** The functions of a context that compare times. */
export interface SheetClock {
  readonly older: IsOlder;
  readonly hasLasted: (since: string | undefined, grace: number) => boolean;
}

/** Examines an object by the rules of its sheet. */
export function sheetHealthOf(object: CustomObject, sheet: Sheet, { older, hasLasted }: SheetClock): SheetHealth {
  const matching = (rules: readonly string[] = []): readonly RuleMatch[] =>
    rules.flatMap(rule => matchRule(rule, object, older) ?? []);
  const [normal] = matching(sheet.normal);
  if (normal) return { state: 'normal', rule: normal.rule };
  let progressing: SheetHealth | undefined;
  for (const state of ['down', 'degraded'] as const)
    for (const { rule, fields, passed, deadline } of matching(sheet[state])) {
      const { text, since } = problemIn(object, fields, passed);
      const problem = {
        text: text || rule,
        since,
        deadline,
        isOverdue: deadline !== undefined || passed !== undefined,
      };
      if (deadline === undefined || hasLasted(since, deadline)) return { ...problem, state };
      progressing ??= { ...problem, state: 'progressing' };
    }
  const observed = generationBehind(object);
  // Flux gives a new object the observedGeneration -1.
  const keys = hasFields(object.status) ? Object.keys(object.status).filter(key => key !== 'observedGeneration') : [];
  if (keys.length === 0 && observed === undefined && sheet.healthy?.length && matching(sheet.healthy).length === 0)
    return { state: 'no-status' };
  if (observed !== undefined) return { state: 'behind', observed, since: lastWritten(object.metadata, 'spec') };
  if (progressing) return progressing;
  if (sheet.healthy) return { state: matching(sheet.healthy).length > 0 ? 'healthy' : 'not-understood' };
  const paths = [...(sheet.down ?? []), ...(sheet.degraded ?? [])].flatMap(pathsOfRule);
  return { state: paths.some(path => fieldsAt(object, path).length > 0) ? 'not-failing' : 'not-understood' };
}
