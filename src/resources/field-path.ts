/**
 * Splits a path such as `spec.containers[].env[].value`, `data.*` or `data["config.conf"]`. `[]` stands for every item
 * of a list, and `*` for every field of an object.
 */
export const segments = (path: string): readonly string[] =>
  [...path.matchAll(/\["([^"]+)"\]|(\[\])|([^.[\]]+)/g)].map(
    ([, quoted, every, plain]) => quoted ?? every ?? plain ?? '',
  );

/** Reading a hidden field calls a getter, which throws. The getter says why the field is hidden. */
export type HidingGetter = (() => never) & { readonly reason?: 'masked' | 'dropped' };

/** Was this field dropped while decoding? The question is no read, and causes no gap. */
export const isDropped = (object: object, key: string | number): boolean =>
  (Object.getOwnPropertyDescriptor(object, key)?.get as HidingGetter | undefined)?.reason === 'dropped';
