import { NodeCertificates } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, isControlPlaneNode, machineOf, needsPrivilegedPods, whyNoScriptRunsOn } from 'kubefault/sdk';

const hour = 3_600_000;

export default defineCheck({
  version: 2,
  title: 'No control plane certificate expires soon',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeCertificates],
  options: {
    minRemaining: {
      description: 'How long a certificate must remain valid',
      type: 'string',
      format: 'duration',
      default: '720h',
    },
    minRemainingCA: {
      description: 'How long a CA certificate must remain valid',
      type: 'string',
      format: 'duration',
      default: '8760h',
    },
  },
  messages: {
    ended: { text: '{file} has expired, or expires within a day: {ends} ({subject})', severity: 'critical' },
    endsThisWeek: { text: '{file} expires within a week: {ends} ({subject})', severity: 'high', isWarning: true },
    endsSoon: { text: '{file} expires soon: {ends} ({subject})', isWarning: true },
  },
  repair:
    'kubeadm certs renew all  # on Node {object.name}, then restart its static Pods; a ca.crt needs a manual rotation',

  examine(node, { cannotTell, older, options, read, report, skip }) {
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    const obstacle = whyNoScriptRunsOn(node);
    if (obstacle) return skip(obstacle);
    const key = machineOf(node);
    if (!key) return cannotTell('does not report its machineID or bootID');
    const certificates = read(NodeCertificates, key);
    if (certificates.needsPrivilegedPods) return skip(needsPrivilegedPods);
    if (certificates.length === 0) return skip('has no certificates in the paths of kubeadm');
    for (const { file, subject, ends, isAuthority } of certificates) {
      /** Does the certificate expire within this many milliseconds? */
      const within = (left: number): boolean => older(new Date(Date.parse(ends) - left).toISOString(), 0);
      const remaining = isAuthority ? options.minRemainingCA : options.minRemaining;
      if (!within(remaining)) continue;
      const message = within(24 * hour) ? 'ended' : within(168 * hour) ? 'endsThisWeek' : 'endsSoon';
      const since = new Date(Date.parse(ends) - remaining).toISOString();
      report(message, { file, ends, subject }, { key: `${file} ${subject}`, since });
    }
  },
});
