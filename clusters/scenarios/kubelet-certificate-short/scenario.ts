import { type BrokenCluster, defineScenario } from 'kubefault/testing';

const folder = '/var/lib/kubelet/pki';
const request = '/var/tmp/kubelet-request';

/** Prints a request for the client certificate of the kubelet. The key stays on the Node. */
const createRequest = (node: string): string =>
  `openssl req -new -newkey rsa:2048 -nodes -subj /O=system:nodes/CN=system:node:${node} -keyout ${request}.key 2>/dev/null`;

const sign = `
openssl x509 -req -in /dev/stdin -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -set_serial 8 -days 1 2>/dev/null`;

async function useCertificateOfOneDay({ name, onNode }: BrokenCluster): Promise<void> {
  const text = await onNode('worker2', createRequest(`${name}-worker2`));
  const certificate = await onNode('control-plane', `printf '%s' '${text}' | ${sign.trim()}`);
  await onNode(
    'worker2',
    `readlink ${folder}/kubelet-client-current.pem > /var/tmp/kubelet-client
     { printf '%s\\n' '${certificate}'; cat ${request}.key; } > ${folder}/kubelet-client-short.pem
     ln -sf ${folder}/kubelet-client-short.pem ${folder}/kubelet-client-current.pem && systemctl restart kubelet`,
  );
}

export default defineScenario({
  title: 'The client certificate of a kubelet expires within a day, and was not rotated',
  fails: { 'access/kubelet-client-cert-expiring': [{ on: 'Node <worker2>', message: 'expiring' }] },
  allow: ['node-proxy'],
  fault: useCertificateOfOneDay,
  repair: ({ onNode }) =>
    onNode(
      'worker2',
      `ln -sf "$(cat /var/tmp/kubelet-client)" ${folder}/kubelet-client-current.pem && systemctl restart kubelet`,
    ),
});
