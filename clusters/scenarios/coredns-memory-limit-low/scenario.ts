import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const setMemory =
  (request: string, limit: string) =>
  ({ kubectl }: BrokenCluster): Promise<string> => {
    const values = [`--requests=memory=${request}`, `--limits=memory=${limit}`];
    return kubectl(['-n', 'kube-system', 'set', 'resources', 'deployment/coredns', ...values]);
  };

export default defineScenario({
  title: 'The memory limit of CoreDNS is lower than its need',
  fails: { 'dns/coredns-memory-undersized': [{ on: 'Deployment kube-system/coredns', message: 'undersized' }] },
  fault: setMemory('40Mi', '48Mi'),
  works: resolvesServices,
  repair: setMemory('70Mi', '170Mi'),
});
