import { ApiServerCertificate } from 'kubefault/documents';
import { Cluster, ConfigMap, Pod, Service } from 'kubefault/resources';
import { canonicalHost, defineCheck } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'An API server certificate is valid for the ClusterIP that Pods use',
  // A more severe message would make a gate wait for this evidence, which older recordings lack.
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/best-practices/certificates/#all-certificates',
  subject: Cluster,
  reads: [Service],
  documents: [ApiServerCertificate],
  enriches: [ConfigMap, Pod],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  messages: {
    otherAddresses: {
      text: 'the API server certificate is not valid for ClusterIP {address}, so Pods get an x509 error',
      // The API server can have another certificate for Pods.
      confidence: 'suspected',
    },
  },
  repair: 'Issue a new certificate for each API server, with all present names and with {address}.',

  examine(_, { cannotTell, get, read, report, skip }) {
    const { names } = read(ApiServerCertificate, {});
    // A load balancer in front of the API server has a certificate of its own.
    if (!names.includes('kubernetes.default.svc')) return skip('the certificate is not meant for Pods');
    const service = get(Service, { namespace: 'default', name: 'kubernetes' });
    const address = service?.spec?.clusterIP;
    if (!address) return cannotTell('Service default/kubernetes has no ClusterIP');
    if (names.map(canonicalHost).includes(canonicalHost(address))) return;
    report(
      'otherAddresses',
      { address },
      {
        related: [{ kind: 'Service', namespace: 'default', name: 'kubernetes' }],
        repair: reader => repairOf(address, reader),
      },
    );
  },

  evidence: (_, { read }) => {
    const { issuer, names } = read(ApiServerCertificate, {});
    return [`issued by ${issuer} for ${names.slice(0, 10).join(', ')}`];
  },
});
