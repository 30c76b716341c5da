import { excerpt } from 'kubefault/sdk';

/** Problems in plain words. The first row whose pattern matches the message wins. */
const problems: readonly (readonly [pattern: RegExp, words: string])[] = [
  [
    /no (more )?(free |available )?IP|failed to allocate for range|failed to assign an IP|no available ip/i,
    'no IP address is available for the Pod',
  ],
  [/OOM[- ]killed|memory limit too low/i, 'the memory limits of the Pod are too low'],
  [/failed to find plugin/i, 'a CNI plugin is missing on the Node'],
  [
    /incompatible CNI versions|unsupported CNI|does not support.*cniVersion/i,
    'the CNI plugin is too old or too new for its configuration',
  ],
  [/(get|pull) sandbox image|pull(ing)? image .*pause/i, 'the sandbox image cannot be pulled'],
  [/unauthorized|forbidden/i, 'the CNI plugin is Unauthorized or Forbidden at the API server'],
  [/network is not ready|cni plugin not initialized/i, 'the network of the Node is not ready'],
  [/connection refused|dial unix|no such file or directory/i, 'the CNI agent of the Node does not respond'],
  [/timed out|timeout|deadline exceeded/i, 'the network setup timed out'],
];

/** Explains why a sandbox could not be created. An unknown message is quoted. */
export const problemOfSandbox = (message: string): string =>
  problems.find(([pattern]) => pattern.test(message))?.[1] ??
  (excerpt(message, 150) || 'the kubelet reports no details');
