import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { toDocumentAnswer } from '../../decoding/to-document-answer.ts';
import type { NodeCommand } from '../../documents/document.ts';
import { reasonOf } from '../../errors.ts';
import { type DocumentAnswer, type DocumentRequest, documentGap, nameOf } from '../../evidence/document-table.ts';
import { anytime, timeless } from '../../evidence/interval.ts';
import { redact } from '../../redaction/redact.ts';
import { Malformed } from '../../resources/malformed.ts';
import type { GapReason } from '../../results/gap.ts';
import { abortFailure } from './api-failure.ts';

/** The time that one script may take, in milliseconds. */
const timeout = 15_000;

/**
 * Runs a script on a Node of a kind cluster. Such a Node is a container on this machine. `spec.providerID` names the
 * tool that runs the container: `kind://docker/<cluster>/<node>`. Other Nodes cannot be reached.
 */
export async function runOnNode(
  request: DocumentRequest,
  { node, providerID, script, answer }: NodeCommand,
  signal: AbortSignal,
): Promise<DocumentAnswer> {
  const [, tool, container] = /^kind:\/\/(docker|podman|nerdctl)\/[^/]+\/([a-z0-9][a-z0-9.-]*)$/.exec(providerID) ?? [];
  if (!tool || container !== node) {
    const detail = `reading ${nameOf(request)}: only kind nodes can be accessed directly, and Node ${node} is ${providerID || 'of no provider'}`;
    const remedy = '--allow privileged-pods lets privileged Pods read the Nodes of other clusters';
    return { gap: documentGap(request, 'not-served', detail, remedy), at: anytime };
  }
  try {
    // No shell on this machine sees the script. The shell on the Node gets it as a single argument.
    const { stdout } = await promisify(execFile)(tool, ['exec', container, 'sh', '-c', script], {
      timeout,
      signal,
      maxBuffer: 16 * 1024 * 1024,
    });
    return answerOfScript(request, { answer }, stdout);
  } catch (error) {
    const { killed, code, stderr } = error as {
      readonly killed?: boolean;
      readonly code?: unknown;
      readonly stderr?: string;
    };
    const gapWith = (reason: GapReason, message: string): DocumentAnswer => ({
      gap: documentGap(request, reason, `reading ${nameOf(request)}: ${message}`),
      at: anytime,
    });
    if (signal.aborted) {
      const { reason, message } = abortFailure(signal);
      return gapWith(reason, message);
    }
    const [firstLine] = redact(stderr?.trim() || reasonOf(error)).split('\n');
    const hint = code === 'ENOENT' ? `; ${tool} is not on the PATH` : '';
    return gapWith(killed ? 'timeout' : 'unreachable', `${firstLine}${hint}`);
  }
}

export function answerOfScript(
  request: DocumentRequest,
  { answer }: Pick<NodeCommand, 'answer'>,
  output: string,
): DocumentAnswer {
  try {
    return toDocumentAnswer(request, { status: 200, text: JSON.stringify(answer(output)) }, timeless);
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    return { gap: documentGap(request, 'malformed', `${nameOf(request)}: ${error.message}`), at: anytime };
  }
}
