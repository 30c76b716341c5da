import { ConfigMap, DaemonSet, type Pod } from 'kubefault/resources';
import {
  asText,
  changeProxy,
  currentContext,
  kubeadmConfig,
  kubeadmEndpoints,
  member,
  parseYaml,
  type Reader,
  type Repair,
  replaceInConfigMap,
} from 'kubefault/sdk';

const own = { kind: 'ConfigMap', namespace: 'kube-system', name: 'kube-proxy' } as const;

/** Gives kube-proxy the endpoint that kubeadm would write, if kube-proxy cannot connect to another endpoint. */
export function correctServer(
  error: string,
  { get, list }: Pick<Reader<typeof ConfigMap | typeof DaemonSet | typeof Pod>, 'get' | 'list'>,
): Repair | undefined {
  const parsed = parseYaml(get(ConfigMap, own)?.data?.['kubeconfig.conf'] ?? '');
  const server = asText(member(currentContext(member(parsed, 'value')).cluster, 'server'));
  // Kubespray runs a load balancer on each Node.
  if (server === '' || !error.includes(`${server}/`) || /\/\/(?:localhost|127\.0\.0\.1|\[::1\]):/.test(server))
    return undefined;
  const direct = kubeadmEndpoints({ list });
  const shared = asText(member(kubeadmConfig({ get }), 'controlPlaneEndpoint'));
  const [first] = direct;
  const set = get(DaemonSet, own);
  if (first === undefined || !set) return undefined;
  const right = shared === '' ? first : /:\d+$/.test(shared) ? shared : `${shared}:${first.split(':').at(-1)}`;
  if ([right, ...direct].some(endpoint => server === `https://${endpoint}`)) return undefined;
  const change = changeProxy(set, replaceInConfigMap(own, server, `https://${right}`));
  return { ...change, advice: `The endpoint of the control plane is ${right}.` };
}
