import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';
import { changeCorefile } from '../change-corefile.ts';

const coredns = 'Deployment kube-system/coredns';
const service = 'Service kube-system/kube-dns';

/** Changes the Corefile and deletes all Pods of CoreDNS at once. A rollout would keep one of the old Pods. */
const forwardTo =
  (upstream: string) =>
  async (cluster: BrokenCluster): Promise<void> => {
    await changeCorefile(cluster, corefile => corefile.replace(/forward \. [^ ]+/, `forward . ${upstream}`));
    await cluster.kubectl(['-n', 'kube-system', 'delete', 'pod', '-l', 'k8s-app=kube-dns']);
  };

export default defineScenario({
  title: 'The Corefile forwards to CoreDNS itself',
  fails: {
    'dns/coredns-loop-detected': [{ on: coredns, message: 'loopedNoneReady' }],
    'dns/coredns-crash-looping': [{ on: coredns, message: 'crashesNoneReady' }],
    'workload/crash-loop-back-off': [{ on: coredns, message: 'backOff' }],
    'dns/service-no-endpoints': [{ on: service, message: 'tooFewReady' }],
    'service/no-ready-endpoints': [{ on: service, message: 'noneReady' }],
    'workload/replicas-unavailable': [{ on: coredns, message: 'none' }],
  },
  fault: forwardTo('127.0.0.1'),
  works: resolvesServices,
  repair: forwardTo('/etc/resolv.conf'),
});
