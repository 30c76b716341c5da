import { Hidden } from './hidden-values.ts';

type Json = { [field: string]: unknown };
type Paths = readonly (readonly string[])[];

/**
 * Drops all fields of an object that are not on these paths. The metadata stays, except for the annotations. A path leads
 * through lists, and `*` stands for every field. A dropped field keeps its key, so that reading it is a gap.
 */
export function withOnlyFields(object: Json, paths: Paths): Json {
  const { apiVersion, kind, metadata, ...others } = object;
  const { annotations, ...identity } = metadata as Json;
  const kept = reduced({ ...others, metadata: annotations ? { annotations } : {} }, [
    ...paths,
    ['metadata', 'annotations'],
  ]) as Json;
  return { apiVersion, kind, ...kept, metadata: { ...identity, ...(kept['metadata'] as Json) } };
}

function reduced(value: unknown, paths: Paths): unknown {
  if (value === null || value === undefined || value instanceof Hidden) return value;
  if (typeof value !== 'object') return paths.some(path => path.length === 0) ? value : new Hidden('dropped');
  if (Array.isArray(value)) return value.map(item => reduced(item, paths));
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => {
      const below = paths.filter(([step]) => step === key || step === '*').map(path => path.slice(1));
      return [key, below.length > 0 || field === null ? reduced(field, below) : new Hidden('dropped')];
    }),
  );
}
