export const table = (headings: readonly string[], rows: readonly (readonly string[])[]): string =>
  [headings, headings.map(() => '---'), ...rows]
    .map(cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

/** A link from a page in `docs` to the page of a check. */
export const linkTo = (check: string): string => `[${check}](../checks/${check}/README.md)`;
