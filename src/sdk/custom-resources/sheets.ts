import { groupBy } from '../../group-by.ts';
import { addOns } from './add-ons/index.ts';
import type { BuiltinSheet, Sheet } from './sheet.ts';

/** Kinds with an object for each Pod, image, policy result or revision. Their lists are large, and their states are internal. */
const reports: readonly Sheet[] = [
  ...['*.internal.knative.dev', 'aquasecurity.github.io', 'openreports.io', 'reports.kyverno.io', 'wgpolicyk8s.io'].map(
    group => ({ group }),
  ),
  ...['CiliumEndpoint', 'CiliumEndpointSlice', 'CiliumIdentity'].map(kind => ({ group: 'cilium.io', kind })),
].map(sheet => ({ ...sheet, ignore: true }));

export const builtinSheets: readonly BuiltinSheet[] = [...addOns.flatMap(({ sheets }) => sheets), ...reports];

const byKind = groupBy(builtinSheets, ({ kind }) => kind);

/** A custom kind in any version. */
export interface GroupAndKind {
  readonly group: string;
  readonly kind: string;
}

export const isSheetOf = (sheet: Sheet, { group, kind }: GroupAndKind): boolean =>
  (sheet.kind ?? kind) === kind &&
  (sheet.group.startsWith('*.') ? group.endsWith(sheet.group.slice(1)) : sheet.group === group);

/** The sheet of a kind. Each field of a team's own sheet replaces that field of the built-in sheet. */
export function sheetOf(of: GroupAndKind, own: readonly Sheet[] = []): BuiltinSheet | undefined {
  const builtin = [of.kind, undefined].flatMap(kind => byKind.get(kind) ?? []).find(sheet => isSheetOf(sheet, of));
  const ofTeam = own.filter(sheet => isSheetOf(sheet, of));
  return ofTeam.length === 0 ? builtin : Object.assign({}, builtin, ...ofTeam);
}

/** The built-in sheets and those of a team that name this kind. */
export const sheetsOfKind = (kind: string, own: readonly Sheet[] = []): readonly Sheet[] => [
  ...own.filter(sheet => sheet.kind === kind),
  ...(byKind.get(kind) ?? []),
];

/** The name of a kind in URLs, as most projects form it: `policies`, `gatewayclasses`. */
export const pluralOf = ({ kind = '*', plural }: Pick<Sheet, 'kind' | 'plural'>): string =>
  plural ??
  kind
    .toLowerCase()
    .replace(/(?<=s|x|ch|sh)$/, 'e')
    .replace(/(?<=[^aeiou])y$/, 'ie')
    .replace(/(?<=\w)$/, 's');
