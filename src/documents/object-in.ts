import { Malformed } from '../resources/malformed.ts';

/**
 * Checks that a JSON value is an object, and returns the value. With `field`, does the same for this field of the
 * value.
 *
 * @throws Malformed
 */
export function objectIn(json: unknown, field?: string): object {
  const found = field === undefined ? json : (json as Record<string, unknown> | undefined)?.[field];
  if (typeof found !== 'object' || found === null || Array.isArray(found))
    throw new Malformed(`expected an object${field === undefined ? '' : ` under ${field}`}`);
  return found;
}

/** The message of a Status object of the API server. Any other text is returned as it is, without space around it. */
export function messageIn(text: string): string {
  try {
    const { message } = (JSON.parse(text) ?? {}) as { readonly message?: unknown };
    return typeof message === 'string' ? message : text.trim();
  } catch {
    return text.trim();
  }
}
