import type { LabelSelector, Metadata } from '../resources/index.ts';
import { matches } from '../resources/matches.ts';

/** Limits which objects a run examines. The evidence about these objects is still read from the whole cluster. */
export interface Scope {
  /** Names the objects in reports: `objects with the labels app=cart`. */
  readonly text: string;
  readonly includes: (metadata: Pick<Metadata, 'namespace' | 'labels'>) => boolean;
}

/** The scope of `-l` and `--exclude-namespace`. Undefined: the user gave neither. */
export function scopeOf(
  labels: string | undefined,
  excludedNamespaces: readonly string[] | undefined,
): Scope | undefined {
  const excluded = new Set(excludedNamespaces);
  if (labels === undefined && excluded.size === 0) return undefined;
  const selector = labels === undefined ? {} : parseSelector(labels);
  if (!selector) return undefined;
  const parts = [
    ...(labels === undefined ? [] : [`with the labels ${labels}`]),
    ...(excluded.size > 0 ? [`outside of ${[...excluded].join(', ')}`] : []),
  ];
  return {
    text: `objects ${parts.join(' and ')}`,
    includes: metadata => !excluded.has(metadata.namespace ?? '') && matches(selector, metadata.labels),
  };
}

/** A label key such as `app` or `app.kubernetes.io/name`, and a label value such as `cart` or nothing. */
const key = '(?:[A-Za-z0-9][A-Za-z0-9.-]*/)?[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?';
const value = '(?:[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?)?';

/**
 * Parses a label selector as kubectl does: `app=cart,tier!=test,env in (a,b),!legacy`. Undefined: the text is invalid.
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#api
 */
export function parseSelector(text: string): LabelSelector | undefined {
  const requirement = new RegExp(
    `^\\s*(?:(?<not>!)?(?<alone>${key})|(?<key>${key})\\s*(?:(?<equals>==?|!=)\\s*(?<value>${value})|\\s(?<set>in|notin)\\s*\\((?<values>[^()]*)\\)))\\s*$`,
  );
  // A comma within parentheses separates values, not requirements.
  const parts = text.split(/,(?![^()]*\))/);
  const matchExpressions = parts.map(part => {
    const found = requirement.exec(part)?.groups;
    if (!found) return undefined;
    if (found['alone']) return { key: found['alone'], operator: found['not'] ? 'DoesNotExist' : 'Exists' };
    const isNegative = found['equals'] === '!=' || found['set'] === 'notin';
    const values = found['set'] ? (found['values'] ?? '').split(',').map(one => one.trim()) : [found['value'] ?? ''];
    return { key: found['key'] ?? '', operator: isNegative ? 'NotIn' : 'In', values };
  });
  return matchExpressions.includes(undefined)
    ? undefined
    : { matchExpressions: matchExpressions.filter(expression => expression !== undefined) };
}
