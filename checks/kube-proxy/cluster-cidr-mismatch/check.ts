import { ConfigMap, DaemonSet, Pod } from 'kubefault/resources';
import {
  asText,
  changeProxy,
  componentsOf,
  defineCheck,
  excerpt,
  flagsOf,
  input,
  isInCidr,
  isLive,
  lineOfField,
  member,
  parseYaml,
  plural,
  type Repair,
  replaceInConfigMap,
  toRef,
} from 'kubefault/sdk';

const own = { namespace: 'kube-system', name: 'kube-proxy' } as const;

export default defineCheck({
  version: 1,
  title: 'Every Pod IP is in the clusterCIDR of kube-proxy, if clusterCIDR is set',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/',
  subject: ConfigMap,
  reads: [DaemonSet, Pod],
  keeps: ['ConfigMap kube-system/kube-proxy data["config.conf"]'],
  messages: {
    outside: 'sets clusterCIDR to {cidr}, but {pods} outside of this range, such as {pod} at {address}',
  },
  repair: 'Set clusterCIDR to the range of the Pods, and restart kube-proxy.',

  examine(configMap, { cannotTell, get, list, report, skip }) {
    const { metadata, data = {} } = configMap;
    if (metadata.namespace !== own.namespace || metadata.name !== own.name) return skip('is another ConfigMap');
    const daemonSet = get(DaemonSet, own);
    if (!daemonSet || daemonSet.status?.desiredNumberScheduled === 0) return skip('no kube-proxy uses this ConfigMap');
    if (!Object.hasOwn(data, 'config.conf')) return skip('has no key config.conf');
    const config = parseYaml(data['config.conf'] ?? '');
    if (!('value' in config)) return cannotTell('its config.conf cannot be parsed');
    const cidr = asText(member(config.value, 'clusterCIDR'));
    const mode = asText(member(config.value, 'detectLocalMode'));
    if (cidr === '') return skip('sets no clusterCIDR');
    if (!['', 'ClusterCIDR'].includes(mode)) return skip('sets a detectLocalMode that ignores clusterCIDR');

    const ranges = cidr.split(',').map(range => range.trim());
    const addresses = list(Pod)
      .filter(pod => isLive(pod) && !pod.spec?.hostNetwork)
      .flatMap(pod => (pod.status?.podIPs ?? []).map(({ ip = '' }) => ({ pod, ip })));
    const outside = addresses.filter(({ ip }) => {
      // kube-proxy treats all sources alike if no range has their IP family.
      const answers = ranges.map(range => isInCidr(ip, range));
      return answers.includes(false) && !answers.includes(true);
    });
    const [first] = outside;
    if (!first) return;
    const { namespace, name } = first.pod.metadata;
    const number = new Set(outside.map(({ pod }) => pod)).size;
    const pods = `${plural(number, 'Pod')} ${number === 1 ? 'is' : 'are'}`;
    const found = { cidr: excerpt(cidr), pods, pod: `${namespace}/${name}`, address: first.ip };
    const repair = (): Repair | undefined => {
      const line = lineOfField(data['config.conf'] ?? '', 'clusterCIDR');
      const [manager] = componentsOf(['kube-controller-manager'], { list });
      const range = (manager && flagsOf(manager.pod)?.get('cluster-cidr')) ?? '';
      // A CNI plugin can have pools of its own.
      const hasAll = addresses.every(({ ip }) => range.split(',').some(part => isInCidr(ip, part)));
      const right = hasAll ? range : input('POD_CIDR');
      return line && changeProxy(daemonSet, replaceInConfigMap(toRef(configMap), line.text, line.start, right));
    };
    report('outside', found, { related: outside.slice(0, 20).map(({ pod }) => toRef(pod)), repair });
  },
});
