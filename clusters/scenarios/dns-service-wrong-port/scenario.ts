import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const on = 'Service kube-system/kube-dns';

/** The first port of the Service is 53/UDP. */
const leadTo =
  (targetPort: number) =>
  ({ kubectl }: BrokenCluster): Promise<string> => {
    const patch = [{ op: 'replace', path: '/spec/ports/0/targetPort', value: targetPort }];
    return kubectl(['-n', 'kube-system', 'patch', 'service', 'kube-dns', '--type=json', '-p', JSON.stringify(patch)]);
  };

export default defineScenario({
  title: 'The Service of cluster DNS targets a port on which CoreDNS does not listen',
  fails: {
    'dns/service-misdefined': [{ on, message: 'udp' }],
    'service/target-port-mismatch': [{ on, message: 'undeclared' }],
  },
  fault: leadTo(5353),
  works: resolvesServices,
  repair: leadTo(53),
});
