import stringWidth from 'string-width';

/** Says whether a stream gets colours. The flag wins over NO_COLOR, and NO_COLOR wins over FORCE_COLOR. */
export function useColor(flag: 'auto' | 'always' | 'never', stream: { readonly isTTY?: boolean }): boolean {
  if (flag !== 'auto') return flag === 'always';
  if (process.env['NO_COLOR']) return false;
  if (process.env['FORCE_COLOR'] && process.env['FORCE_COLOR'] !== '0') return true;
  return stream.isTTY === true && process.env['TERM'] !== 'dumb';
}

/** Aligns the columns of a table, also if a cell has characters that take two columns on a terminal. */
export function textTable(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map(row => stringWidth(row[column] ?? ''))));
  return rows.map(row =>
    row
      .map((cell, column) => (column < row.length - 1 ? pad(cell, widths[column] ?? 0) : cell))
      .join('  ')
      .trimEnd(),
  );
}

const pad = (cell: string, width: number): string => cell + ' '.repeat(Math.max(0, width - stringWidth(cell)));

/** Shortens a line to a number of columns. A shortened line ends with an ellipsis. */
export function shorten(line: string, columns: number): string {
  if (stringWidth(line) <= columns) return line;
  let [kept, width] = ['', 0];
  for (const { segment } of new Intl.Segmenter().segment(line)) {
    width += stringWidth(segment);
    if (width > columns - 1) break;
    kept += segment;
  }
  return `${kept}…`;
}
