import type { BrokenCluster, Step } from 'kubefault/testing';

/** Tests that a new Pod on the worker resolves the name of a Service, after the rollout of CoreDNS. */
export async function resolvesServices({ kubectl, name }: BrokenCluster): Promise<boolean> {
  await kubectl(['-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', '--timeout=60s']);
  const overrides = `--overrides=${JSON.stringify({ spec: { nodeName: `${name}-worker` } })}`;
  const run = ['run', 'lookup', '-n', 'default', '--rm', '-i', '--restart=Never', '--image=busybox:1.35.0', overrides];
  const answer = await kubectl([...run, '--', 'nslookup', '-type=a', 'kubernetes.default.svc.cluster.local'], '');
  return /Address: 10\.96\.0\.1\s/.test(answer);
}

/** Tests that all Pods of kube-proxy have the latest template, and that kube-proxy on a Node notices a new Service. */
export const proxyWorksOn =
  (node: string): Step =>
  async ({ eventually, kubectl, onNode }) => {
    const { metadata, status } = JSON.parse(await kubectl(['-n', 'kube-system', 'get', 'ds/kube-proxy', '-o', 'json']));
    const counts = [status.updatedNumberScheduled, status.numberReady];
    if (
      status.observedGeneration !== metadata.generation ||
      counts.some(count => count !== status.desiredNumberScheduled)
    )
      return false;
    await kubectl(['-n', 'default', 'create', 'service', 'clusterip', 'new-service', '--tcp=80']);
    await eventually('a rule of the new Service', () => onNode(node, 'iptables-save | grep -q default/new-service'));
    return await kubectl(['-n', 'default', 'delete', 'service', 'new-service']);
  };
