const ofLeader = (file: string): Readonly<Record<string, string>> => ({
  kubeconfig: file,
  'authentication-kubeconfig': file,
  'authorization-kubeconfig': file,
});

/** https://kubernetes.io/docs/setup/best-practices/certificates/#certificate-paths */
const files: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'kube-apiserver': {
    'client-ca-file': 'pki/ca.crt',
    'etcd-cafile': 'pki/etcd/ca.crt',
    'etcd-certfile': 'pki/apiserver-etcd-client.crt',
    'etcd-keyfile': 'pki/apiserver-etcd-client.key',
    'kubelet-client-certificate': 'pki/apiserver-kubelet-client.crt',
    'kubelet-client-key': 'pki/apiserver-kubelet-client.key',
    'proxy-client-cert-file': 'pki/front-proxy-client.crt',
    'proxy-client-key-file': 'pki/front-proxy-client.key',
    'requestheader-client-ca-file': 'pki/front-proxy-ca.crt',
    'service-account-key-file': 'pki/sa.pub',
    'service-account-signing-key-file': 'pki/sa.key',
    'tls-cert-file': 'pki/apiserver.crt',
    'tls-private-key-file': 'pki/apiserver.key',
  },
  'kube-controller-manager': {
    ...ofLeader('controller-manager.conf'),
    'client-ca-file': 'pki/ca.crt',
    'cluster-signing-cert-file': 'pki/ca.crt',
    'cluster-signing-key-file': 'pki/ca.key',
    'requestheader-client-ca-file': 'pki/front-proxy-ca.crt',
    'root-ca-file': 'pki/ca.crt',
    'service-account-private-key-file': 'pki/sa.key',
  },
  'kube-scheduler': ofLeader('scheduler.conf'),
  etcd: {
    'cert-file': 'pki/etcd/server.crt',
    'key-file': 'pki/etcd/server.key',
    'trusted-ca-file': 'pki/etcd/ca.crt',
    'peer-cert-file': 'pki/etcd/peer.crt',
    'peer-key-file': 'pki/etcd/peer.key',
    'peer-trusted-ca-file': 'pki/etcd/ca.crt',
  },
};

/** The path that kubeadm gives a flag of a component by default. Undefined: kubeadm sets no file with this flag. */
export function kubeadmFile(component: string, flag: string): string | undefined {
  const [, file] = Object.entries(files[component] ?? {}).find(([name]) => name === flag) ?? [];
  return file && `/etc/kubernetes/${file}`;
}
