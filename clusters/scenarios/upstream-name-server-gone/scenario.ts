import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const system = ['--namespace', 'kube-system'];

/** Replaces the servers to which CoreDNS forwards lookups, and starts CoreDNS again. */
const forward = async ({ kubectl }: BrokenCluster, from: string, to: string): Promise<void> => {
  const configMap = await kubectl([...system, 'get', 'configmap', 'coredns', '-o', 'json']);
  await kubectl([...system, 'replace', '-f', '-'], configMap.replace(`forward . ${from}`, `forward . ${to}`));
  await kubectl([...system, 'rollout', 'restart', 'deployment/coredns']);
  await kubectl([...system, 'rollout', 'status', 'deployment/coredns', '--timeout=100s']);
};

export default defineScenario({
  title: 'CoreDNS forwards lookups to a server that does not exist',
  fails: { 'dns/external-lookup-fails': [{ on: 'ConfigMap kube-system/coredns', message: 'upstreamFails' }] },
  mayFail: { 'workload/application-error-logs': 'CoreDNS reports each lookup without an answer' },
  allow: ['probe'],
  fault: cluster => forward(cluster, '/etc/resolv.conf', '192.0.2.1'),
  works: resolvesServices,
  repair: cluster => forward(cluster, '192.0.2.1', '/etc/resolv.conf'),
});
