import { defineScenario } from 'kubefault/testing';

const pki = '/etc/kubernetes/pki';

/** Gives the API server a certificate that ends in five days, for the same names and key. Its CA signs it. */
const age = `
set -e
cp -p ${pki}/apiserver.crt /var/tmp/
cd "$(mktemp -d)"
touch index
cat > config <<END
[ca]
default_ca = own
[own]
database = index
new_certs_dir = .
rand_serial = yes
default_md = sha256
policy = any
copy_extensions = copy
[any]
commonName = supplied
END
openssl x509 -x509toreq -in ${pki}/apiserver.crt -signkey ${pki}/apiserver.key -copy_extensions copy -out request
openssl ca -batch -notext -config config -cert ${pki}/ca.crt -keyfile ${pki}/ca.key -in request -out certificate \
  -startdate 20250101000000Z -enddate "$(date -u -d '+5 days' +%Y%m%d%H%M%SZ)"
cat certificate > ${pki}/apiserver.crt
`;

export default defineScenario({
  title: 'The certificate of the API server expires in a few days',
  fails: { 'access/api-server-cert-expiring': [{ on: 'Cluster cluster', message: 'endsSoon' }] },
  // The API server reads a changed certificate within a minute, without a restart.
  fault: ({ onNode }) => onNode('control-plane', age),
  works: ({ onNode }) =>
    onNode(
      'control-plane',
      'openssl s_client -connect 127.0.0.1:6443 </dev/null | openssl x509 -noout -checkend 8640000',
    ),
  repair: ({ onNode }) => onNode('control-plane', `cat /var/tmp/apiserver.crt > ${pki}/apiserver.crt`),
});
