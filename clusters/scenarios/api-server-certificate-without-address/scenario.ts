import { defineScenario } from 'kubefault/testing';

const pki = '/etc/kubernetes/pki';

/** Gives the API server a certificate for all its names and addresses, except for the address of its Service. */
const forget = `
set -e
cp -p ${pki}/apiserver.crt ${pki}/apiserver.key /var/tmp/
cd "$(mktemp -d)"
names=$(openssl x509 -in ${pki}/apiserver.crt -noout -ext subjectAltName | tail -n 1)
echo "subjectAltName=$names" | sed 's/IP Address:10\\.96\\.0\\.1, *//; s/IP Address:/IP:/g; s/= */=/' > extensions
echo extendedKeyUsage=serverAuth >> extensions
openssl x509 -x509toreq -in ${pki}/apiserver.crt -signkey ${pki}/apiserver.key -out request
openssl x509 -req -in request -CA ${pki}/ca.crt -CAkey ${pki}/ca.key -set_serial 7 -days 365 -extfile extensions -out certificate
cat certificate > ${pki}/apiserver.crt
`;

export default defineScenario({
  title: 'The certificate of the API server lacks the ClusterIP of Service kubernetes',
  fails: { 'access/api-server-cert-untrusted': [{ on: 'Cluster cluster', message: 'otherAddresses' }] },
  // The API server reads a changed certificate within a minute, without a restart. Open connections of Pods stay.
  fault: ({ onNode }) => onNode('control-plane', forget),
  works: ({ onNode }) =>
    onNode(
      'control-plane',
      `curl -fsS --cacert ${pki}/ca.crt --connect-to 10.96.0.1:443:127.0.0.1:6443 https://10.96.0.1/livez`,
    ),
  repair: ({ onNode }) => onNode('control-plane', `cp -p /var/tmp/apiserver.crt /var/tmp/apiserver.key ${pki}/`),
});
