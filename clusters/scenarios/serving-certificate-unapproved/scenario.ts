import { defineScenario } from 'kubefault/testing';

const config = '/var/lib/kubelet/config.yaml';

export default defineScenario({
  title: 'The CertificateSigningRequest of a kubelet for a serving certificate is never approved',
  fails: {
    'access/csr-pending': [{ on: 'CertificateSigningRequest csr-*', message: 'pending' }],
  },
  fault: ({ onNode }) => onNode('worker', `echo 'serverTLSBootstrap: true' >> ${config} && systemctl restart kubelet`),
  works: ({ onNode }) => onNode('worker', 'test -s /var/lib/kubelet/pki/kubelet-server-current.pem'),
  repair: async ({ kubectl, onNode }) => {
    await onNode('worker', `sed -i '/^serverTLSBootstrap:/d' ${config} && systemctl restart kubelet`);
    await kubectl(['delete', 'csr', '--field-selector=spec.signerName=kubernetes.io/kubelet-serving']);
  },
});
