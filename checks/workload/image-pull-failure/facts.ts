import { excerpt } from 'kubefault/sdk';

/** Why a pull failed. */
export interface PullProblem {
  readonly problem: string;
  /** `{node}` stands for the Node. Undefined: the repair of the check. */
  readonly advice?: string | undefined;
  /** The fields whose change can cause the problem. Undefined: only the image. */
  readonly fields?: readonly string[] | undefined;
}

const ofLogin = ['container.imagePullPolicy', 'imagePullSecrets', 'serviceAccountName'];
const ofNetwork = 'Correct the name of the registry, or repair the way from Node {node} to the registry.';

/**
 * The first matching row wins. The message about a missing platform also contains "not found". The message about a rate
 * limit also contains "denied".
 */
const problems: readonly (readonly [pattern: RegExp, problem: string, advice?: string, fields?: readonly string[]])[] =
  [
    [/no space left/i, 'the disk of the Node is full', 'Free disk space on Node {node}, or enlarge its disk.', []],
    [
      /toomanyrequests|too many requests|rate limit|\b429\b/i,
      'the rate limit of the registry is exceeded',
      'Log in to the registry with imagePullSecrets, or pull through a mirror.',
      ofLogin,
    ],
    [
      /no match for platform|no matching manifest|no image found in (?:image index|manifest list)/i,
      'the image has no manifest for the platform of the Node',
      'Build the image for the platform of Node {node}, or select other Nodes with the label kubernetes.io/arch.',
      ['container.image', 'nodeSelector', 'nodeAffinity'],
    ],
    [
      /HTTP response to HTTPS client/i,
      'the registry does not speak HTTPS',
      'Turn on TLS in the registry, or allow plain HTTP in the container runtime of Node {node}.',
    ],
    [
      /x509|certificate/i,
      'the x509 certificate of the registry is not trusted',
      'Renew the certificate of the registry, or let the container runtime of Node {node} trust its authority.',
    ],
    [/no such host|server misbehaving/i, 'the host name of the registry does not resolve', ofNetwork],
    [/timeout|timed out|deadline exceeded/i, 'the request to the registry timed out', ofNetwork],
    [
      /connection refused|connection reset|no route to host|network is unreachable/i,
      'the registry is unreachable',
      ofNetwork,
    ],
    [
      /unauthorized|denied|forbidden|authorization|authentication|no basic auth|\b40[13]\b/i,
      'the registry denies access',
      'Check the name of the image: registries also deny a repository that does not exist. Then correct the imagePullSecrets.',
      ['container.image', ...ofLogin],
    ],
    [/not found|manifest unknown|name unknown|\b404\b/i, 'the image is not found in the registry'],
  ];

/** Matches what the kubelet, containerd and CRI-O write in front of a reason. Each of them repeats the image. */
const preamble =
  /^(?:(?:Back-off pulling image|failed to (?:pull(?: and unpack)?|resolve) (?:image|reference)) "[^"]*"|ErrImagePull|rpc error: code = \w+ desc =|initializing source \S+|reading manifest \S+ in \S+|\S+(?=: not found$))(?::? |$)/i;

/** The message of a failed pull without its preambles. Empty: the message has no reason. */
export function reasonIn(message: string): string {
  let reason = message;
  for (let i = 0; i < 10; i++) reason = reason.replace(preamble, '');
  return reason;
}

/**
 * Describes why a pull failed, because each runtime and registry has its own wording. The name of the image and URLs are
 * removed first, because a name can match any pattern.
 */
export function problemOfPull(message: string, image: string, waitsFor: string): PullProblem {
  if (waitsFor === 'SignatureValidationFailed')
    return {
      problem: 'the signature is not valid (SignatureValidationFailed)',
      advice: 'Sign the image with a key that Node {node} trusts.',
    };
  const reason = reasonIn(message);
  const text = reason.replace(/https?:\/\/\S+/g, '').replaceAll(image, '');
  const [, problem, advice, fields] = problems.find(([pattern]) => pattern.test(text)) ?? [];
  return { problem: problem ?? (excerpt(reason) || `the kubelet reports only ${waitsFor}`), advice, fields };
}
