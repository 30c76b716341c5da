import type { PodLog } from 'kubefault/documents';
import { excerpt } from 'kubefault/sdk';

/**
 * Matches the log line with which the `loop` plugin terminates CoreDNS. Earlier releases use other words.
 * https://coredns.io/plugins/loop/
 */
const loopDetected =
  /plugin\/loop: (Loop \(.*?\) detected(?: for zone "[^"]*")?|Forwarding loop detected(?: in "[^"]*" zone)?|Seen .* more than twice)/i;

/** Finds the newest log line about a loop. A fatal error is the last line, so only the tail is searched. */
export function loopIn(
  log: PodLog | undefined,
): { readonly at: string | undefined; readonly line: string } | undefined {
  const last = log?.tail.findLast(({ text }) => loopDetected.test(text));
  return last && { at: last.at, line: excerpt(loopDetected.exec(last.text)?.[1] ?? '') };
}
