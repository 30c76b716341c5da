import type { AnyCheck, Option } from '../sdk/check.ts';
import { parseDuration } from '../text/duration.ts';

/**
 * Returns the options of a check, with defaults for missing options, and with durations in milliseconds. The given
 * values must already match the schema of the check. Every check accepts `grace`, also by its released name `patience`.
 */
export function parseOptions(
  check: AnyCheck,
  given: Readonly<Record<string, unknown>> = {},
): Readonly<Record<string, unknown>> {
  const declared = { ...check.options } as Record<string, Option>;
  const grace = given['grace'] ?? (declared['patience'] ? undefined : given['patience']);
  if (grace !== undefined) declared['grace'] ??= { description: '', format: 'duration', default: grace };
  const parsed = Object.entries(declared).map(([name, option]) => {
    const value = Object.hasOwn(given, name) ? given[name] : option.default;
    return [name, option['format'] === 'duration' ? parseDuration(String(value)) : value];
  });
  return Object.freeze(Object.fromEntries(parsed));
}

/** The grace that the user has set for a check, in milliseconds. A check can declare an option `grace` of its own. */
export const configuredGrace = (check: AnyCheck, options: Readonly<Record<string, unknown>>): number | undefined =>
  check.options?.['grace'] ? undefined : (options['grace'] as number | undefined);
