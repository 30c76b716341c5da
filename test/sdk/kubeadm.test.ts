import t from 'tap';
import { shellLine } from '../../src/repairs/shell-line.ts';
import { kubeadmAddon, kubeadmNode, kubeadmPhase } from '../../src/sdk/kubeadm.ts';

const server = (node: string, endpoint: string | undefined, version = 'v1.34.3', ready = 'True'): object => ({
  metadata: {
    name: `kube-apiserver-${node}`,
    annotations: { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': endpoint },
  },
  spec: { nodeName: node, containers: [{ image: `registry.k8s.io/kube-apiserver:${version}` }] },
  status: { conditions: [{ type: 'Ready', status: ready }] },
});
const cluster = (...pods: readonly object[]): any => ({ list: () => pods });
const lineOf = (...given: Parameters<typeof kubeadmPhase>): string =>
  shellLine(kubeadmPhase(...given) ?? { words: [] }).line;

await t.test('a phase gets the stored configuration, and the address of a Node whose API server is Ready', async t => {
  const reader = cluster(server('a', '10.0.0.1:6443', 'v1.34.3', 'False'), server('b', '10.0.0.2:8443'));
  t.equal(kubeadmNode(reader), 'b');
  t.equal(
    lineOf(reader, 'addon coredns'),
    'kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o ' +
      `'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4",` +
      '"kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.2","bindPort":8443},' +
      `"nodeRegistration":{"name":"b"}}' | kubeadm init phase addon coredns --config /dev/stdin`,
  );
  t.equal(kubeadmPhase(reader, 'certs apiserver', { node: 'a' })?.node, 'a');
});

await t.test('kubeadm before v1.31 gets v1beta3, and an IPv6 address has no brackets', async t => {
  t.match(lineOf(cluster(server('a', '[fd00::1]:6443', 'v1.30.2')), 'addon coredns'), /v1beta3.*"fd00::1"/);
  t.match(lineOf(cluster(server('a', '10.0.0.1:6443', 'v1.31.0')), 'addon coredns'), /v1beta4/);
});

await t.test('kube-proxy keeps its configuration, unless the check resets the configuration', async t => {
  const reader = cluster(server('a', '10.0.0.1:6443'));
  t.match(lineOf(reader, 'addon kube-proxy'), /config\.conf/);
  t.notMatch(lineOf(reader, 'addon kube-proxy', { resetsProxyConfig: true }), /config\.conf/);
});

await t.test('other clusters and other Nodes get no command', async t => {
  t.equal(kubeadmAddon(cluster(server('a', undefined)), 'coredns'), undefined);
  t.equal(kubeadmPhase(cluster(server('a', '10.0.0.1:6443')), 'certs apiserver', { node: 'b' }), undefined);
});
