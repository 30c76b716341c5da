import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const rewrite = (from: string, to: string): string =>
  `sed -i 's/^- ${from}$/- ${to}/' /var/lib/kubelet/config.yaml && systemctl restart kubelet`;

export default defineScenario({
  title: 'The clusterDNS of a kubelet is not the ClusterIP of any Service',
  fails: { 'dns/kubelet-dns-settings-mismatch': [{ on: 'Node <worker>', message: 'otherServer' }] },
  allow: ['node-proxy'],
  fault: ({ onNode }) => onNode('worker', rewrite('10.96.0.10', '10.96.0.99')),
  works: resolvesServices,
  repair: ({ onNode }) => onNode('worker', rewrite('10.96.0.99', '10.96.0.10')),
});
