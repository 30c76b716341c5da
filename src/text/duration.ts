/** A duration as in Go: `90s`, `10m`, `1h30m`. */
export type Duration = `${number}${'s' | 'm' | 'h'}` | `${number}h${number}m` | `${number}m${number}s`;

const millisecondsOf = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1 } as const;

/** Returns milliseconds, or undefined if the text is not a Go duration such as `90s`, `1h30m` or `500ms`. */
export function parseDuration(text: string): number | undefined {
  if (text === '0') return 0;
  if (!/^(\d+(\.\d+)?(h|ms|m|s))+$/.test(text)) return undefined;
  let total = 0;
  for (const [, amount, unit] of text.matchAll(/(\d+(?:\.\d+)?)(h|ms|m|s)/g))
    total += Number(amount) * millisecondsOf[unit as keyof typeof millisecondsOf];
  return total;
}

/** Formats milliseconds with the largest unit and the next smaller unit: `2d3h`, `1h30m`, `2m`, `45s`. */
export function formatDuration(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1000);
  const parts: readonly (readonly [amount: number, unit: string])[] = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'm'],
    [seconds % 60, 's'],
  ];
  const largest = parts.findIndex(([amount]) => amount > 0);
  if (largest < 0) return '0s';
  return parts
    .slice(largest, largest + 2)
    .filter(([amount]) => amount > 0)
    .map(([amount, unit]) => `${amount}${unit}`)
    .join('');
}
