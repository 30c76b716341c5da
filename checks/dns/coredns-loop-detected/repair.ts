import { ConfigMap, type Pod, Service } from 'kubefault/resources';
import {
  changeCorefile,
  changePods,
  forwardLineIn,
  input,
  isLoopback,
  matches,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

const corefile = { kind: 'ConfigMap', namespace: 'kube-system', name: 'coredns' } as const;

/** Removes the address that leads back to CoreDNS: from the Corefile, or from the resolv.conf of the Pod. */
export function repairOf(
  pod: Pod,
  { get, list }: Pick<Reader<typeof ConfigMap | typeof Service>, 'get' | 'list'>,
): Repair | undefined {
  const { namespace } = pod.metadata;
  const forward =
    namespace === corefile.namespace ? forwardLineIn(get(ConfigMap, corefile)?.data?.['Corefile'] ?? '') : undefined;
  if (!forward) return undefined;
  const own = list(Service, { namespace })
    .filter(({ spec }) => spec?.selector && matches({ matchLabels: spec.selector }, pod.metadata.labels))
    .map(({ spec }) => spec?.clusterIP);
  const others = forward.servers.filter(server => {
    const host = server.replace(/^dns:\/\/|:53$/g, '');
    return !isLoopback(host) && !own.includes(host);
  });
  if (others.length < forward.servers.length)
    return changeCorefile(pod, forward.text, `forward . ${others.join(' ') || '/etc/resolv.conf'}`);
  const { dnsPolicy = 'ClusterFirst', hostNetwork } = pod.spec ?? {};
  const asksItself = dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);
  if (asksItself && others.includes('/etc/resolv.conf')) return changePods(pod, { dnsPolicy: 'Default' });
  return changeCorefile(pod, forward.text, 'forward . ', input('NAMESERVER'));
}
