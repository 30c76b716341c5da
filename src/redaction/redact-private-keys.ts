import { redacted } from './credential-value.ts';

const firstLine = /-----BEGIN [A-Z\d ]{0,40}PRIVATE KEY(?: BLOCK)?-----/g;
const startOfLastLine = '-----END ';

/** The most characters of a key, including the times that a log puts before each line. */
const longestKey = 65_536;

/** Matches what can stand before a line: indentation, and the time of a log. */
const lead = /^[ \t]*(?:\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d) ?)?/;

/** Matches a line of a key: a header, or base64. */
const keyLine = /^(?:(?:Proc-Type|DEK-Info|Version|Comment|Hash|Charset): .*|(?:[A-Za-z\d+/=]|\\[nr]){0,200})\r?$/;
/** Matches a key whose line breaks are escaped, so that the whole key is on one line. */
const keyOnOneLine = /(?:[A-Za-z\d+/=]|\\{1,4}[nr]|(?:Proc-Type|DEK-Info): [\w,-]{1,80}){0,65536}/y;

/**
 * Replaces the lines of private keys. The number of lines stays, because a check compares that number with the limit of
 * a log.
 */
export function redactPrivateKeys(text: string): string {
  let safeText = '';
  // `safeText` replaces the text up to this offset.
  let done = 0;
  // The offset of the next `-----END`. Negative: the rest of the text has none, and is not searched again.
  let lastLine = 0;
  for (const { 0: begin, index } of text.matchAll(firstLine)) {
    const from = index + begin.length;
    const isInPreviousKey = index < done;
    if (isInPreviousKey) continue;
    if (lastLine >= 0 && lastLine < from) lastLine = text.indexOf(startOfLastLine, from);
    const isComplete = lastLine >= from && lastLine - from <= longestKey;
    const to = isComplete ? lastLine : endOfIncompleteKey(text, from);
    safeText += text.slice(done, from) + text.slice(from, to).replace(/[^\r\n]+/g, redactLine);
    done = to;
  }
  return safeText + text.slice(done);
}

/** Replaces a line of a key, except for its indentation and the time of a log. */
function redactLine(line: string): string {
  const kept = lead.exec(line)?.[0] ?? '';
  return kept.length === line.length ? line : kept + redacted;
}

/** The end of a key whose last line is missing. The key ends before the first line that cannot belong to a key. */
function endOfIncompleteKey(text: string, from: number): number {
  keyOnOneLine.lastIndex = from;
  keyOnOneLine.exec(text);
  let at = keyOnOneLine.lastIndex;
  while (text[at] === '\n' || text[at] === '\r') {
    const lineBreak = text.indexOf('\n', at + 1);
    const line = text.slice(at + 1, lineBreak < 0 ? text.length : lineBreak);
    const content = line.replace(lead, '');
    // An earlier call may have redacted this line.
    if (content !== redacted && !keyLine.test(content)) break;
    at += 1 + line.length;
  }
  return at;
}
