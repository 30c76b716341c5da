/** Matches a row: a kind and a path. Before the path can be `**.`, and after the path `.**`. */
const kindAndPath = /^(\S+) (\*\*\.)?(.*?)(\.\*\*)?$/;

/**
 * Builds the pattern of the paths that a row of `healthyWithout` matches. A path begins with a kind:
 * `Pod spec.volumes[].name`.
 *
 * | Row | Matches |
 * | --- | --- |
 * | `Pod spec.volumes` | this path |
 * | `Pod spec.affinity.**` | this path, and all paths below |
 * | `* spec.replicas` | the path in objects of every kind |
 * | `Pod **.volumes` | every path that ends with `volumes` |
 * | `Pod spec.(volumes[].configMap)` | each step: `spec.volumes`, `spec.volumes[]` and `spec.volumes[].configMap` |
 */
export function placePattern(row: string): RegExp {
  const [, kind = '', starsBefore, path = '', starsAfter] = kindAndPath.exec(row) ?? [];
  const kindPattern = kind === '*' ? '\\S+' : escape(kind);
  // Text in parentheses names several paths. All other text names one.
  const parts = path
    .split(/(\([^()]+\))/)
    .map(part => (part.startsWith('(') ? patternOfSteps(part.slice(1, -1)) : escape(part)));
  const anyBefore = starsBefore ? '(?:.*\\.)?' : '';
  const anyBelow = starsAfter ? '(?:[.[].*)?' : '';
  return new RegExp(`^${kindPattern} ${anyBefore}${parts.join('')}${anyBelow}$`);
}

/**
 * Builds a pattern that matches each step of a path. For `a[].b`, it is `a(?:\[\](?:\.b)?)?`: `a`, `a[]` and `a[].b`.
 */
function patternOfSteps(path: string): string {
  const steps = path.match(/\[\]|\.?[^.[\]]+/g) ?? [];
  return steps.reduceRight((next, step) => `${escape(step)}${next && `(?:${next})?`}`, '');
}

/** Escapes the characters with a meaning in regular expressions. */
const escape = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
