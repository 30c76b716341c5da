import type { Answer } from './document.ts';

/** One value of a metric: `apiserver_storage_size_bytes{storage_cluster_id="etcd-0"} 4.2e+07`. */
export interface MetricValue {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Infinity for `+Inf`. */
  readonly value: number;
}

/**
 * The fields that all documents with metrics share. Servers have thousands of metrics, so only lines that match one of
 * these patterns are kept.
 * https://github.com/prometheus/docs/blob/main/docs/instrumenting/exposition_formats.md
 */
export const onlyMetrics = (patterns: readonly RegExp[]) => ({
  format: 'text' as const,
  trim: (text: string): string =>
    text
      .split('\n')
      .filter(row => patterns.some(pattern => pattern.test(row)))
      .join('\n'),
  decode: ({ text }: Answer): readonly MetricValue[] => text.split('\n').flatMap(valueIn),
});

const sample = /^([\w:]+)(?:\{(.*)\})?[ \t]+(\S+)/;
const label = /(\w+)="((?:[^"\\]|\\.)*)"/g;

/** Parses a line with a value. Any other line gives an empty list. */
function valueIn(row: string): readonly MetricValue[] {
  const [, name, labels = '', number = ''] = sample.exec(row) ?? [];
  if (name === undefined) return [];
  const value = /^[+-]?Inf$/.test(number) ? Number(number.replace('Inf', 'Infinity')) : Number(number);
  const pairs = [...labels.matchAll(label)].map(([, key = '', text = '']) => [key, withoutEscapes(text)] as const);
  return [{ name, labels: Object.fromEntries(pairs), value }];
}

const withoutEscapes = (text: string): string => text.replace(/\\(.)/g, (_, sign) => (sign === 'n' ? '\n' : sign));
