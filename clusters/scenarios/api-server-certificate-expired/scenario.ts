import { defineScenario } from 'kubefault/testing';
import { recover, serverPod } from '../api-server-outage.ts';
import { withoutOldRestarts } from '../old-restarts.ts';

const pki = '/etc/kubernetes/pki';
const client = `${pki}/apiserver-etcd-client`;

/** Gives the API server a certificate for etcd that ended yesterday. Open connections would outlive the certificate. */
const expire = `
set -e
cp -p ${client}.crt /var/tmp/client.crt
openssl req -new -key ${client}.key -subj /CN=kube-apiserver-etcd-client -addext extendedKeyUsage=clientAuth |
  openssl x509 -req -copy_extensions copy -CA ${pki}/etcd/ca.crt -CAkey ${pki}/etcd/ca.key -set_serial 7 -days -1 -out ${client}.crt
pkill -KILL -x kube-apiserver
`;

export default defineScenario({
  title: 'The certificate with which the only API server calls etcd has expired',
  cluster: 'one-node',
  allow: ['node-access'],
  fails: {
    'control-plane/static-pod-down': [{ on: 'Node <control-plane>', message: 'certificatesExpired' }],
    'control-plane/api-server-down': [{ on: serverPod, message: 'noEtcd' }],
  },
  options: withoutOldRestarts,
  within: 420,
  fault: ({ onNode }) => onNode('control-plane', expire),
  repair: cluster => recover(cluster, `cp -p /var/tmp/client.crt ${client}.crt`),
});
