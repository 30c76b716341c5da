import { CertificateSigningRequest, Node } from 'kubefault/resources';
import { command, defineCheck, describe, excerpt, type Repair } from 'kubefault/sdk';
import { linesOfRequest, nodeOf, requestsByKubelet, stateOf } from './facts.ts';

const kubelets = ['kubernetes.io/kube-apiserver-client-kubelet', 'kubernetes.io/kubelet-serving'];
const controllerManager = 'control-plane/controller-manager-inactive';

export default defineCheck({
  version: 1,
  title: 'Every CertificateSigningRequest of a kubelet is approved and issued',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/',
  subject: CertificateSigningRequest,
  reads: [Node],
  grace: '10m',
  options: {
    signers: {
      description: 'Signers whose CSRs are examined',
      type: 'array',
      items: { type: 'string' },
      default: kubelets,
    },
  },
  messages: {
    pending: {
      text: 'is Pending since {since} (requestor {user}, signer {signer})',
      repair: 'If you know the requesting machine, approve the CSR.',
    },
    notIssued: {
      text: 'was Approved at {since}, but no certificate was issued (requestor {user}, signer {signer})',
      repair:
        'Set the flags --cluster-signing-cert-file and --cluster-signing-key-file of kube-controller-manager, which signs the CSR.',
    },
    denied: 'was Denied at {since} (requestor {user}, signer {signer}): {words}',
    failed: 'is Failed since {since} (requestor {user}, signer {signer}): {words}',
  },
  repair: 'Correct the reported cause. The kubelet then creates a new CSR.',
  causedBy: { [controllerManager]: 'cluster-wide' },

  examine(request, { derive, get, options, report, skip }) {
    const { signerName: signer = '(unknown)', username: user = '(unknown)' } = request.spec ?? {};
    if (request.spec?.signerName && !options.signers.includes(signer)) return skip('its signer is not examined');
    const { is, since: own, message } = stateOf(request);
    if (is === 'issued') return;
    // The client certificate already let this Node join the cluster. The Node was deleted later.
    if (signer === 'kubernetes.io/kubelet-serving' && nodeOf(request).some(({ name }) => !get(Node, { name })))
      return skip('its Node was deleted');
    const same = derive(requestsByKubelet)(request);
    const issued = same.findLastIndex(other => stateOf(other).is === 'issued');
    if (issued > same.indexOf(request)) return skip('a newer CSR of the same Node was issued');
    if (request !== same.at(-1)) return skip('a newer CSR of the same Node is examined instead');
    // The wait began with the first pending request, even if the kubelet has made newer requests since.
    const first = same.slice(issued + 1).find(other => stateOf(other).is === 'pending');
    const since = is === 'pending' ? (first ?? request).metadata.creationTimestamp : own;
    const data = { user, signer, since: since ?? 'an unknown time' };
    const isApprovedByOthers = is === 'pending' && signer === 'kubernetes.io/kubelet-serving';
    const at = { since, related: nodeOf(request), notCausedBy: isApprovedByOthers ? [controllerManager] : [] };
    const look = describe(request);
    const approve = (): Repair => {
      // A client with a bootstrap token can ask for the certificate of any Node.
      const [node] = nodeOf(request);
      if (!node || !get(Node, node)) return { look };
      const warning = `Issues a certificate. Approve only if the CSR has the name and the addresses of Node ${node.name}, and no others.`;
      return { fix: command`kubectl certificate approve ${request.metadata.name}`, warning, look };
    };
    if (is === 'pending') report(is, data, { ...at, repair: approve });
    else if (is === 'approved') report('notIssued', data, at);
    else report(is, { ...data, words: excerpt(message) }, { ...at, repair: () => ({ look }) });
  },

  evidence: linesOfRequest,
});
