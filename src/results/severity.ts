/** The worst severity comes first. */
export const severities = ['critical', 'high', 'medium', 'low'] as const;

export type Severity = (typeof severities)[number];

/** The lowest severity that blocks. With `never`, findings do not block. */
export type Threshold = Severity | 'never';

export const reaches = (severity: Severity, threshold: Threshold): boolean =>
  threshold !== 'never' && severities.indexOf(severity) <= severities.indexOf(threshold);

/** Compares findings for `toSorted`. The worst finding comes first. Equally severe findings are sorted by id. */
export const worstFirst = (
  a: { readonly severity: Severity; readonly id: string },
  b: { readonly severity: Severity; readonly id: string },
): number => severities.indexOf(a.severity) - severities.indexOf(b.severity) || (a.id < b.id ? -1 : 1);

/** The worst of some severities. An empty list gives `low`. */
export const worst = (list: readonly Severity[]): Severity =>
  severities.find(severity => list.includes(severity)) ?? 'low';
