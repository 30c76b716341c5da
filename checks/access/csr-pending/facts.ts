import { CertificateSigningRequest, Node } from 'kubefault/resources';
import { condition, groupBy, type Reader, type Ref } from 'kubefault/sdk';

/** The Node whose kubelet made the request. Empty if a bootstrap token made the request, as for a new Node. */
export function nodeOf({ spec }: CertificateSigningRequest): readonly Ref[] {
  const [, name] = /^system:node:(.+)$/.exec(spec?.username ?? '') ?? [];
  return name === undefined ? [] : [{ kind: 'Node', name }];
}

/** Lines of evidence: the purpose of the certificate, and the state of the requesting Node. */
export const linesOfRequest = (
  request: CertificateSigningRequest,
  { get }: Pick<Reader<typeof Node>, 'get'>,
): readonly string[] => [
  `usages ${request.spec?.usages?.join(', ') ?? '(none)'}`,
  ...nodeOf(request).map(({ name }) => {
    const node = get(Node, { name });
    return `Node ${name}: ${node ? `Ready is ${condition(node, 'Ready')?.status}` : 'does not exist'}`;
  }),
];

/** The state of a request, the time when that state began, and the message of its condition. */
interface RequestState {
  readonly is: 'pending' | 'approved' | 'issued' | 'denied' | 'failed';
  readonly since: string | undefined;
  readonly message: string;
}

/**
 * Reads the state of a request from its conditions. If a request has several conditions, the worst condition counts. These
 * conditions are always True and are never removed.
 * https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#request-signing-process
 */
export function stateOf(request: CertificateSigningRequest): RequestState {
  const [denied, failed, approved] = ['Denied', 'Failed', 'Approved'].map(type => condition(request, type));
  const found = denied ?? failed ?? approved;
  if (!found) return { is: 'pending', since: request.metadata.creationTimestamp, message: '' };
  // A run sees whether a request has a certificate. The certificate itself is masked.
  const hasCertificate = request.status !== undefined && 'certificate' in request.status;
  const is = denied ? 'denied' : failed ? 'failed' : hasCertificate ? 'issued' : 'approved';
  const { reason = '(no reason)', message, lastTransitionTime, lastUpdateTime } = found;
  return { is, since: lastTransitionTime ?? lastUpdateTime, message: message ? `${reason}: ${message}` : reason };
}

/** Returns all requests for the same certificate as this request, oldest first. The result includes this request. */
type SameAs = (request: CertificateSigningRequest) => readonly CertificateSigningRequest[];

/**
 * Groups the requests of one kubelet to one signer, as a fact for `derive`. A kubelet without an answer makes another
 * request every 15 minutes. If nobody approves requests, each Node soon has a hundred requests. Many Nodes share
 * the bootstrap token of their first requests. Such a request is therefore alone in its group.
 */
export function requestsByKubelet({ list }: Reader<typeof CertificateSigningRequest>): SameAs {
  const ofKubelets = list(CertificateSigningRequest).filter(request => keyOf(request) !== undefined);
  const groups = new Map(
    [...groupBy(ofKubelets, keyOf)].map(([key, requests]) => [
      key,
      requests.toSorted((a, b) => madeAt(a) - madeAt(b) || (a.metadata.name < b.metadata.name ? -1 : 1)),
    ]),
  );
  return request => groups.get(keyOf(request)) ?? [request];
}

const keyOf = ({ spec }: CertificateSigningRequest): string | undefined =>
  spec?.username?.startsWith('system:node:') ? `${spec.username} ${spec.signerName ?? ''}` : undefined;

/**
 * The creation time in milliseconds. A request without a time must not hide a problem. So an issued request then counts
 * as the oldest, and any other request as the newest.
 */
const madeAt = (request: CertificateSigningRequest): number =>
  Date.parse(request.metadata.creationTimestamp ?? '') || (stateOf(request).is === 'issued' ? -Infinity : Infinity);
