import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';

const conf = '/etc/kubernetes/scheduler.conf';
const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';

/** Gives the scheduler a client certificate that ended yesterday. The CA of the cluster signs this certificate. */
const expire = `
set -e
cp -p ${conf} /var/tmp/
cd "$(mktemp -d)"
openssl genrsa -out key 2048
openssl req -new -key key -subj /CN=system:kube-scheduler -out request
echo extendedKeyUsage=clientAuth > extensions
openssl x509 -req -in request -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -set_serial 7 -days -1 -extfile extensions -out certificate
sed -i "s#client-certificate-data: .*#client-certificate-data: $(base64 -w0 certificate)#" ${conf}
sed -i "s#client-key-data: .*#client-key-data: $(base64 -w0 key)#" ${conf}
`;

export default defineScenario({
  title: 'The client certificate of the scheduler has expired',
  fails: {
    'access/cluster-certs-expiring': [{ on: 'Node <control-plane>', message: 'ended' }],
    'control-plane/component-error-logs': [
      { on: 'Pod kube-system/kube-scheduler-<control-plane>', message: 'noAccess' },
    ],
    'control-plane/scheduler-inactive': [{ on: 'Lease kube-system/kube-scheduler', message: 'noHolder' }],
    'control-plane/component-not-ready': [
      { on: 'Pod kube-system/kube-scheduler-<control-plane>', message: 'noneReady' },
    ],
    'workload/readiness-failing': [{ on: 'Pod kube-system/kube-scheduler-<control-plane>', message: 'noneReady' }],
  },
  allow: ['node-access'],
  // The scheduler reads its kubeconfig only when it starts.
  fault: ({ onNode }) => onNode('control-plane', `${expire}${asNew(manifest)}`),
  works: ({ onNode }) => onNode('control-plane', `kubectl --kubeconfig ${conf} get nodes`),
  repair: ({ onNode }) => onNode('control-plane', `cp -p /var/tmp/scheduler.conf ${conf} && ${asNew(manifest)}`),
});
