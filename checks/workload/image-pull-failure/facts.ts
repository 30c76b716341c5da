/**
 * The first matching row wins. The message about a missing platform also contains "not found". The message about a rate
 * limit also contains "denied".
 */
const problems: readonly (readonly [RegExp, string])[] = [
  [/toomanyrequests|too many requests|rate limit|\b429\b/i, 'the rate limit of the registry is exceeded'],
  [/no match for platform|no matching manifest/i, 'the image has no manifest for the platform of the Node'],
  [/x509|certificate/i, 'the x509 certificate of the registry is not trusted'],
  [/no such host|server misbehaving/i, 'the host name of the registry does not resolve'],
  [/timeout|timed out|deadline exceeded/i, 'the request to the registry timed out'],
  [/connection refused|connection reset|no route to host|network is unreachable/i, 'the registry is unreachable'],
  [/unauthorized|denied|forbidden|authorization|authentication|\b40[13]\b/i, 'the registry denies access'],
  [/not found|manifest unknown|name unknown|\b404\b/i, 'the image is not found in the registry'],
  [/no space left/i, 'the disk of the Node is full'],
];

/**
 * Describes why a pull failed, because each runtime and registry has its own wording. The name of the image
 * is removed from the message first, because the name can match any pattern.
 */
export function problemOfPull(message: string, image: string, reason: string): string {
  const text = message.replaceAll(image, '');
  if (reason === 'SignatureValidationFailed') return 'the signature is not valid (SignatureValidationFailed)';
  return problems.find(([pattern]) => pattern.test(text))?.[1] ?? `the kubelet reports only ${reason}`;
}
