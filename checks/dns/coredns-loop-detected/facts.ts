import type { PodLog } from 'kubefault/documents';
import { excerpt } from 'kubefault/sdk';

/**
 * Matches the log line with which the plugin `loop` ends CoreDNS. Earlier releases use other words.
 * https://coredns.io/plugins/loop/
 */
const lastLogLines =
  /plugin\/loop: (Loop \(.*?\) detected(?: for zone "[^"]*")?|Forwarding loop detected(?: in "[^"]*" zone)?|Seen .* more than twice)/i;

/**
 * Finds the newest log line that says that CoreDNS ended because of a loop. Only the end of the log is searched,
 * because a process says there why it ended.
 */
export function loopIn(
  log: PodLog | undefined,
): { readonly at: string | undefined; readonly line: string } | undefined {
  const last = log?.tail.findLast(({ text }) => lastLogLines.test(text));
  return last && { at: last.at, line: excerpt(lastLogLines.exec(last.text)?.[1] ?? '') };
}
