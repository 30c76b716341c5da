import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const scale =
  (replicas: number) =>
  ({ kubectl }: BrokenCluster): Promise<string> =>
    kubectl(['-n', 'kube-system', 'scale', 'deployment', 'coredns', `--replicas=${replicas}`]);

export default defineScenario({
  title: 'CoreDNS is scaled to zero',
  fails: {
    'dns/service-no-endpoints': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
  },
  fault: scale(0),
  works: resolvesServices,
  repair: scale(2),
});
