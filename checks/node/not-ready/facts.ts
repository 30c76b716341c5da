import { excerpt } from 'kubefault/sdk';

const problems: readonly (readonly [RegExp, string])[] = [
  [/container runtime (is down|status check)/i, 'the container runtime is down'],
  [/PLEG is not healthy/i, 'PLEG is not healthy (the runtime lists containers too slowly)'],
  [/network ?plugin|cni/i, 'the CNI plugin is not ready'],
  [/CSINode is not/i, 'CSINode is not initialized'],
  [/node is shutting down/i, 'the machine is shutting down'],
];

/**
 * Describes why a Node is NotReady. Known problems are shortened, and other messages are quoted. The kubelet joins
 * several problems into one message: `[container runtime is down, PLEG is not healthy: ...]`.
 */
export function problemsOfNode({
  reason = 'no reason given',
  message = '',
}: {
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
}): string {
  const known = problems.flatMap(([pattern, text]) => (pattern.test(message) ? text : []));
  return known.join(', ') || excerpt(message || reason, 120);
}
