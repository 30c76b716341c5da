import type { PodCommand } from '../../documents/document.ts';
import type { Interval } from '../../evidence/interval.ts';
import type { ApiClient } from './api-client.ts';
import { ApiFailure, abortFailure } from './api-failure.ts';
import { channels, openContainerSocket } from './container-socket.ts';

/** The time that one command may take, in milliseconds. */
const timeout = 15_000;
/** The most bytes that a command may print. */
const maxBytes = 16 * 1024 * 1024;

/**
 * Runs a command in a container, and returns what the command prints.
 *
 * @throws ApiFailure if the command cannot run, fails or prints nothing
 */
export async function runInPod(
  client: ApiClient,
  { namespace, pod, container, command }: PodCommand,
  signal: AbortSignal,
): Promise<{ readonly text: string; readonly at: Interval }> {
  const query = new URLSearchParams([
    ['container', container],
    ['stdout', 'true'],
    ['stderr', 'true'],
    ...command.map((word): [string, string] => ['command', word]),
  ]);
  const { socket, at } = await openContainerSocket(client, { namespace, pod }, 'exec', query);
  const printed: Record<number, Buffer[]> = { [channels.stdout]: [], [channels.stderr]: [], [channels.status]: [] };
  const limit = AbortSignal.any([signal, AbortSignal.timeout(timeout)]);
  try {
    await new Promise<void>((resolve, reject) => {
      let size = 0;
      socket.addEventListener('message', ({ data }) => {
        const bytes = Buffer.from(data as ArrayBuffer);
        size += bytes.length;
        if (size > maxBytes) reject(new ApiFailure('too-large', `the command prints more than ${maxBytes} bytes`));
        printed[bytes[0] ?? 0]?.push(bytes.subarray(1));
      });
      socket.addEventListener('close', () => resolve());
      socket.addEventListener('error', () =>
        reject(new ApiFailure('server-error', 'the server closed the connection to the container')),
      );
      limit.addEventListener('abort', () =>
        reject(
          signal.aborted ? abortFailure(signal) : new ApiFailure('timeout', `timed out after ${timeout / 1000} s`),
        ),
      );
    });
  } finally {
    socket.close();
  }
  const textOf = (channel: number): string => Buffer.concat(printed[channel] ?? []).toString('utf8');
  // A command can fail for one member of etcd, and still print the answers of the others.
  if (textOf(channels.stdout).trim() !== '') return { text: textOf(channels.stdout), at };
  const [reason] = (textOf(channels.stderr) || textOf(channels.status) || 'no output').trim().split('\n');
  throw new ApiFailure('server-error', `${command[0]} failed: ${reason}`);
}
