import { Cluster, DaemonSet, Pod } from 'kubefault/resources';
import {
  apiServers,
  changeProxy,
  command,
  defineCheck,
  excerpt,
  formatVersion,
  input,
  minorSkew,
  plural,
  type Repair,
  versionOfImage,
  wantsPods,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every kube-proxy is within the supported version skew of the API server',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/releases/version-skew-policy/#kube-proxy',
  subject: DaemonSet,
  ignores: ['being-deleted'],
  reads: [Cluster, Pod],
  options: {
    maxMinorBehind: {
      description: 'Minor versions that kube-proxy may be behind the API server. At most 2 below v1.25',
      type: 'integer',
      minimum: 0,
      default: 3,
    },
  },
  fields: ['image'],
  messages: {
    newer: 'runs kube-proxy {version}, which is newer than API server {server}',
    tooOld: 'runs kube-proxy {version}, {behind} behind API server {server}; the supported version skew is {limit}',
  },
  repair: 'Run kube-proxy {server}. On a managed cluster, upgrade the add-on.',

  examine(set, { cannotTell, derive, options, report, skip }) {
    const { metadata, spec } = set;
    if (metadata.namespace !== 'kube-system' || metadata.name !== 'kube-proxy') return skip('is not kube-proxy');
    // GKE keeps such a DaemonSet, and runs kube-proxy as a static Pod.
    if (!wantsPods(set)) return skip('runs on no Node');
    const containers = spec?.template?.spec?.containers ?? [];
    const image = (containers.find(({ name }) => name === 'kube-proxy') ?? containers[0])?.image;
    const version = versionOfImage(image);
    if (!version) return cannotTell(`image ${excerpt(image ?? '', 100)} has no version tag`);
    const servers = derive(apiServers);
    if (!servers) return cannotTell('the version of an API server cannot be read');
    const { lowest, highest } = servers;
    const found = formatVersion(version);
    const repair = (): Repair => {
      // A vendor adds a suffix or a digest, which differs for each version.
      const isUpstream = image?.endsWith(`:${found}`);
      const right = isUpstream ? `${image?.slice(0, -found.length)}${formatVersion(lowest)}` : input('IMAGE');
      const name = (containers.find(({ name }) => name === 'kube-proxy') ?? containers[0])?.name ?? '';
      return changeProxy(set, command`kubectl set image ${set} ${name}=${right}`);
    };
    if (minorSkew(version, lowest) > 0)
      return report('newer', { version: found, server: formatVersion(lowest) }, { repair });
    const skew = minorSkew(highest, version);
    const limit = version.minor < 25 ? Math.min(2, options.maxMinorBehind) : options.maxMinorBehind;
    if (skew <= limit) return;
    report(
      'tooOld',
      { version: found, behind: plural(skew, 'minor version'), server: formatVersion(highest), limit },
      { repair },
    );
  },

  evidence: ({ spec }) => (spec?.template?.spec?.containers ?? []).map(({ name, image }) => `${name}: ${image}`),
});
