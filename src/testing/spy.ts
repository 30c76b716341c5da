import type { AnyObject } from '../evidence/table.ts';
import { isDropped } from '../resources/field-path.ts';

/** The keys that lead to a value. A number is an index of a list. */
export type Path = readonly (string | number)[];

/**
 * Copies a decoded object. When code reads a field of the copy, the copy calls `onRead` with the path of the field. A
 * masked field still throws. The copy is frozen, like the original.
 */
export function spy(object: AnyObject, onRead: (path: Path) => void): AnyObject {
  return copy(object, []) as AnyObject;

  function copy(value: unknown, path: Path): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const target: object = Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value));
    for (const key of Object.keys(value)) {
      const descriptor = Object.getOwnPropertyDescriptor(value, key);
      if (!descriptor) continue;
      if (isDropped(value, key)) {
        Object.defineProperty(target, key, descriptor);
        continue;
      }
      const pathOfField = [...path, Array.isArray(value) ? Number(key) : key];
      // Masked fields have a getter that throws. The copy calls this getter only when the field is read.
      const field = descriptor.get ? undefined : copy(descriptor.value, pathOfField);
      const get = (): unknown => {
        onRead(pathOfField);
        return descriptor.get ? descriptor.get.call(value) : field;
      };
      Object.defineProperty(target, key, { get, enumerable: true, configurable: true });
    }
    return Object.freeze(target);
  }
}
