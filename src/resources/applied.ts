/** `kubectl apply` keeps the whole manifest in this annotation. The annotation is masked, so that a check can keep it. */
export const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * For `describe` of a resource without masked values. Adds the field `applied`: the last applied configuration without
 * its metadata. Reports compare the object with this field.
 */
export function describeApplied(object: Readonly<Record<string, any>>): { readonly applied?: object } {
  const text: unknown = object['metadata']?.annotations?.[lastApplied];
  if (typeof text !== 'string') return {};
  try {
    const { spec, rules, subjects } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    const applied = { spec, rules, subjects };
    return isDeeperThan(20, applied) ? {} : { applied };
  } catch {
    // Anybody can write any text into an annotation.
    return {};
  }
}

/** An object that is nested too deep would make its whole list a gap. */
const isDeeperThan = (levels: number, value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some(inner => isDeeperThan(levels - 1, inner)));
