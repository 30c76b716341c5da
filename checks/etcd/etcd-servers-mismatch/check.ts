import { ConfigMap, Node, Pod } from 'kubefault/resources';
import {
  changeFlags,
  clientUrlsOf,
  componentOf,
  defineCheck,
  excerpt,
  externalEtcd,
  flagsOf,
  isUnready,
  leadsToMember,
  localUrlOf,
  manifestOf,
  type Repair,
  staticComponents,
  toRef,
  urlsIn,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every API server has --etcd-servers that match the etcd members',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  subject: Pod,
  ignores: ['being-deleted'],
  reads: [ConfigMap, Node],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  grace: '1m',
  options: {
    allowedEndpoints: {
      description: 'URLs that belong to no member, such as that of a load balancer',
      type: 'array',
      items: { type: 'string' },
      default: [] as readonly string[],
    },
  },
  messages: {
    noMember: 'has {url} in --etcd-servers, but no etcd member listens there',
    notUsed: {
      text: 'lacks the etcd member {url} in --etcd-servers, so it cannot fail over to that member',
      severity: 'medium',
    },
  },
  repair: 'Correct --etcd-servers in /etc/kubernetes/manifests/kube-apiserver.yaml on the Node of the Pod.',

  causedBy: { 'control-plane/component-missing': 'same-node' },

  examine(pod, { cannotTell, derive, get, options, report, skip }) {
    if (componentOf(pod) !== 'kube-apiserver') return skip('is not a static Pod of the API server');
    const urls = urlsIn(flagsOf(pod)?.get('etcd-servers'));
    if (urls.length === 0) return skip('has no --etcd-servers flag');
    const name = pod.spec?.nodeName ?? '';
    const node = get(Node, { name });
    if (node && isUnready(node)) return cannotTell('its Node is NotReady, so its command line may have changed');
    const members = derive(staticComponents).get('etcd') ?? [];
    const external = members.length === 0 ? externalEtcd({ get }) : [];
    const listeners = members.map(member => ({
      node: member.spec?.nodeName,
      urls: clientUrlsOf(member),
    }));
    if (members.length === 0 && external.length === 0) return skip('uses an etcd whose members the API does not show');
    if (listeners.some(listener => listener.urls.length === 0)) return skip('uses an etcd that does not show its URLs');
    const wrong = urls.filter(
      url =>
        !leadsToMember(url, name, [...listeners, { node: name, urls: external }]) &&
        !options.allowedEndpoints.includes(url),
    );
    function repair(): Repair {
      const own = members.filter(({ spec }) => spec?.nodeName === name).flatMap(member => localUrlOf(member) ?? []);
      const right = [...own, ...external];
      const servers = new Set([...urls.filter(url => !wrong.includes(url)), ...right]);
      return right.length > 0 ? changeFlags(manifestOf(pod), { 'etcd-servers': [...servers].join(',') }) : {};
    }
    const at = { related: members.map(toRef), repair };
    for (const url of wrong) report('noMember', { url: excerpt(url) }, { ...at, key: url });
    for (const url of external) if (!urls.includes(url)) report('notUsed', { url: excerpt(url) }, { ...at, key: url });
  },

  evidence: (pod, { derive }) => [
    `--etcd-servers=${flagsOf(pod)?.get('etcd-servers')}`,
    ...(derive(staticComponents).get('etcd') ?? []).map(
      member => `${member.metadata.name} listens on ${flagsOf(member)?.get('listen-client-urls')}`,
    ),
  ],
});
