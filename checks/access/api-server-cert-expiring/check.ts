import { ApiServerCertificate } from 'kubefault/documents';
import { Cluster, Pod } from 'kubefault/resources';
import { defineCheck, kubeadmEndpoints, kubeadmNode, type Reader, type Repair, renewCertificates } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No API server certificate expires soon',
  // A more severe message would make a gate wait for this evidence, which older recordings lack.
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/',
  subject: Cluster,
  documents: [ApiServerCertificate],
  enriches: [Pod],
  options: {
    minRemaining: {
      description: 'How long the certificate must remain valid. A tenth of its validity period is enough',
      type: 'string',
      format: 'duration',
      default: '720h',
    },
  },
  messages: { endsSoon: 'the API server certificate for {subject} expires at {ends}' },
  repair: 'Renew the certificate with the tool that issued it.',

  examine(_, { older, options, read, report }) {
    const { begins, ends, names, subject } = read(ApiServerCertificate, {});
    // Short-lived certificates are rotated automatically, shortly before they expire.
    const remaining = Math.min(options.minRemaining, (Date.parse(ends) - Date.parse(begins)) / 10);
    const since = new Date(Date.parse(ends) - remaining).toISOString();
    const repair = (reader: Reader<typeof Pod>): Repair | undefined => {
      // A load balancer in front of the API server has a certificate of its own.
      const node = names.includes('kubernetes.default.svc') ? kubeadmNode(reader) : undefined;
      if (node === undefined) return undefined;
      // An API server loads a new serving certificate without a restart.
      const advice = 'Repeat the command on each control plane Node.';
      return {
        fix: renewCertificates(node, 'apiserver'),
        advice: kubeadmEndpoints(reader).length > 1 ? advice : undefined,
      };
    };
    if (older(since, 0)) report('endsSoon', { ends, subject }, { since, repair });
  },

  evidence: (_, { read }) => {
    const { issuer, names } = read(ApiServerCertificate, {});
    return [`issued by ${issuer} for ${names.slice(0, 10).join(', ')}`];
  },
});
