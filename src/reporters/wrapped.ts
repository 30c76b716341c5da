import stringWidth from 'string-width';

/** Matches what stands before the text of a line: the lines of a tree, a mark and a severity. */
const prefix = /^[ │├└]*(?:[✗?·|] )?(?:(?:critical|high|medium|low) +)?/;
/** Columns. If less is left for the text, the terminal wraps the line. */
const leastColumns = 30;

/**
 * Breaks a line between words, so that it fits into the columns of the terminal. The rest is indented like the text. The
 * vertical bars (`│`) of the tree run on beside it. A command stays whole, because a shell runs each pasted line by itself.
 */
export function wrapped(line: string, columns: number): string {
  const plain = line.replace(/\u001b\[\d+m/g, '');
  const [before = ''] = prefix.exec(plain) ?? [];
  if (/^(?:fix|look): /.test(plain.slice(before.length))) return line;
  const margin = before.replaceAll('├', '│').replace(/[^│]/g, ' ') || '  ';
  if (stringWidth(line) <= columns || columns - margin.length < leastColumns) return line;
  const [firstWord = '', ...words] = line.split(' ');
  const finished: string[] = [];
  let current = firstWord;
  let width = stringWidth(firstWord);
  let indentation = before.length;
  for (const word of words) {
    const wordWidth = stringWidth(word);
    const hasText = width > indentation;
    // GitHub Actions obeys a line that begins with `::`.
    if (hasText && !word.startsWith('::') && width + 1 + wordWidth > columns) {
      finished.push(current);
      current = margin + word;
      width = margin.length + wordWidth;
      indentation = margin.length;
    } else {
      current = `${current} ${word}`;
      width += 1 + wordWidth;
    }
  }
  return [...finished, current].join('\n');
}
