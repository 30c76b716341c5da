import { KubeletConfigz, KubeletMetrics } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, formatDuration, isUnready, isVirtualNode, type Repair } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No kubelet client certificate expires soon',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/tls/certificate-rotation/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletMetrics, KubeletConfigz],
  options: {
    minRemaining: {
      description: 'How long the certificate must remain valid without rotateCertificates',
      type: 'string',
      format: 'duration',
      default: '168h',
    },
    minRemainingRotating: {
      description: 'How long the certificate must remain valid with rotateCertificates',
      type: 'string',
      format: 'duration',
      default: '24h',
    },
  },
  messages: {
    expired: 'has a kubelet whose client certificate has expired, so the Node will soon be NotReady',
    expiring: {
      text: 'has a kubelet whose client certificate expires in {left}',
      severity: 'medium',
      isWarning: true,
    },
  },
  repair: 'If a CSR of the kubelet is Pending, approve the CSR. If the certificate has expired, join the Node again.',
  causedBy: {
    'access/csr-pending': 'same-node',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(node, { cannotTell, options, read, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    if (isUnready(node)) return skip('is NotReady');
    const at = { node: node.metadata.name };
    const [seconds] = read(KubeletMetrics, at)
      .filter(({ name }) => name === 'kubelet_certificate_manager_client_ttl_seconds')
      .map(({ value }) => value);
    const { rotateCertificates } = read(KubeletConfigz, at);
    // The metric exists only with rotateCertificates, and is +Inf if the kubelet uses a token.
    if (seconds === Number.POSITIVE_INFINITY || (seconds === undefined && !rotateCertificates))
      return skip('has a kubelet that does not manage a client certificate');
    if (seconds === undefined || Number.isNaN(seconds))
      return cannotTell('its kubelet does not report when its client certificate expires');
    const left = seconds * 1000;
    const repair = (): Repair => ({
      look: command`kubectl get csr --field-selector spec.signerName=kubernetes.io/kube-apiserver-client-kubelet`,
    });
    if (left <= 0) report('expired', {}, { repair });
    else if (left < (rotateCertificates ? options.minRemainingRotating : options.minRemaining))
      report('expiring', { left: formatDuration(left) }, { repair });
  },
});
