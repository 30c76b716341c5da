import { Cluster, Node, Pod } from 'kubefault/resources';
import {
  apiServers,
  componentsOf,
  defineCheck,
  distributionOf,
  formatVersion,
  minorSkew,
  parseVersion,
  plural,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every kubelet is within the supported version skew of the API server',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/releases/version-skew-policy/#kubelet',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Cluster, Pod],
  options: {
    maxMinorBehind: {
      description: 'Minor versions that a kubelet may be behind the API server. At most 2 below v1.25',
      type: 'integer',
      minimum: 0,
      default: 3,
    },
    failAtLimit: {
      description: 'Report a kubelet that the next upgrade of the control plane would leave too old',
      type: 'boolean',
      default: false,
    },
  },
  messages: {
    newer: {
      text: 'runs kubelet {kubelet}, which is newer than API server {server}',
      severity: 'high',
      repair: 'Drain Node {object.name}, and install the kubelet of {server}, or replace the Node.',
    },
    tooOld: 'runs kubelet {kubelet}, {behind} behind API server {server}; the supported version skew is {limit}',
    atLimit: {
      text: 'runs kubelet {kubelet}, {behind} behind API server {server}; the next control plane upgrade would exceed the supported version skew',
      severity: 'low',
    },
  },
  repair: 'Drain Node {object.name}, upgrade its kubelet to {server}, and uncordon the Node.',
  causedBy: {
    'maintenance/drain-incomplete': 'same-node',
    'maintenance/legacy-package-repository': 'same-node',
    'node/kubelet-config-invalid': 'same-node',
  },

  examine(node, { cannotTell, derive, options, report, skip }) {
    if (distributionOf(node).lacksKubelet) return skip('is a virtual Node');
    const version = parseVersion(node.status?.nodeInfo?.kubeletVersion);
    const servers = derive(apiServers);
    if (!version) return cannotTell('the version of its kubelet cannot be read');
    if (!servers) return cannotTell('the version of an API server cannot be read');
    const { lowest, highest } = servers;
    const kubelet = formatVersion(version);
    if (minorSkew(version, lowest) > 0) return report('newer', { kubelet, server: formatVersion(lowest) });
    const skew = minorSkew(highest, version);
    const limit = version.minor < 25 ? Math.min(2, options.maxMinorBehind) : options.maxMinorBehind;
    const data = { kubelet, behind: plural(skew, 'minor version'), server: formatVersion(highest) };
    if (skew > limit) report('tooOld', { ...data, limit });
    else if (skew === limit && options.failAtLimit) report('atLimit', data);
  },

  evidence: (_, { list }) =>
    componentsOf(['kube-apiserver'], { list }).map(
      ({ pod, version }) => `${pod.metadata.name} runs ${version ? formatVersion(version) : 'an unknown version'}`,
    ),
});
