import type { Ref } from '../resources/resource.ts';

/** The field `on` of a waiver: the objects that the waiver covers. */
export interface ObjectPattern {
  readonly kind: string;
  /** Absent: the pattern matches only objects without a namespace. */
  readonly namespace?: string;
  readonly name: string;
  readonly matches: (object: Ref) => boolean;
}

/** Matches `Service shop/cart` and `Node worker-1`. The name can contain spaces, but no slash. */
const kindNamespaceName = /^([A-Z][A-Za-z0-9]*) (?:([^\s/]+)\/)?([^\s/](?:[^/]*[^\s/])?)$/;

/**
 * Parses a text such as `Service shop/cart`, `Pod shop/*` or `Node worker-1`. In the namespace and the name, `*` stands
 * for any characters. Undefined: the text has another form.
 */
export function objectPattern(text: string): ObjectPattern | undefined {
  const [, kind, namespace, name] = kindNamespaceName.exec(text) ?? [];
  if (kind === undefined || name === undefined) return undefined;
  const namespacePattern = namespace === undefined ? undefined : wildcard(namespace);
  const namePattern = wildcard(name);
  const matchesNamespace = (other: string | undefined): boolean =>
    namespacePattern ? other !== undefined && namespacePattern.test(other) : !other;
  return {
    kind,
    ...(namespace !== undefined && { namespace }),
    name,
    matches: object => object.kind === kind && matchesNamespace(object.namespace) && namePattern.test(object.name),
  };
}

/** A pattern in which `*` stands for any characters, and every other character for itself. */
const wildcard = (text: string): RegExp => {
  const parts = text.split(/\*+/).map(part => part.replace(/[\\^$.|?+()[\]{}]/g, String.raw`\$&`));
  return new RegExp(`^${parts.join('.*')}$`, 's');
};
