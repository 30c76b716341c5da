import { NodeCertificates } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, isControlPlaneNode, machineOf, needsPrivilegedPods, whyNoScriptRunsOn } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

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
  repair: 'Issue a new certificate for {file}, and restart the components that use it. A CA needs a manual rotation.',

  examine(node, { cannotTell, older, options, read, report, skip }) {
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    const obstacle = whyNoScriptRunsOn(node);
    if (obstacle) return skip(obstacle);
    const key = machineOf(node);
    if (!key) return cannotTell('does not report its machineID or bootID');
    const certificates = read(NodeCertificates, key);
    if (certificates.needsPrivilegedPods) return skip(needsPrivilegedPods);
    if (certificates.length === 0) return skip('has no certificates in the paths of kubeadm');
    /** Does a certificate expire within this many milliseconds? */
    const expires = (ends: string, left: number): boolean => older(new Date(Date.parse(ends) - left).toISOString(), 0);
    const due = (): readonly string[] =>
      certificates
        .filter(({ ends, isAuthority }) => !isAuthority && expires(ends, options.minRemaining))
        .map(({ file }) => file);
    for (const { file, subject, ends, isAuthority } of certificates) {
      const within = (left: number): boolean => expires(ends, left);
      const remaining = isAuthority ? options.minRemainingCA : options.minRemaining;
      if (!within(remaining)) continue;
      const message = within(24 * hour) ? 'ended' : within(168 * hour) ? 'endsThisWeek' : 'endsSoon';
      const since = new Date(Date.parse(ends) - remaining).toISOString();
      report(
        message,
        { file, ends, subject },
        {
          key: `${file} ${subject}`,
          since,
          repair: () => (isAuthority ? undefined : repairOf(node.metadata.name, file, due())),
        },
      );
    }
  },
});
