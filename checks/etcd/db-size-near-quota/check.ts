import { ApiServerMetrics } from 'kubefault/documents';
import { Cluster, Pod } from 'kubefault/resources';
import {
  componentOf,
  defineCheck,
  defragment,
  etcdKey,
  flagsOf,
  formatBytes,
  isLive,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

/** The default of --quota-backend-bytes. */
const defaultQuota = 2 * 1024 ** 3;

export default defineCheck({
  version: 2,
  title: 'No etcd database is close to its space quota',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  subject: Cluster,
  reads: [Pod],
  documents: [ApiServerMetrics],
  options: {
    quotaBytes: {
      description: 'The quota of etcd, if no flag shows it. 0: read --quota-backend-bytes',
      type: 'integer',
      minimum: 0,
      default: 0,
    },
    maxQuotaRatio: {
      description: 'Highest accepted ratio of database size to quota',
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.8,
    },
  },
  messages: { nearQuota: 'has an etcd database of {size}, and at its quota of {quota} writes fail with NOSPACE' },
  repair:
    'Defragment each member in turn. If the database stays large, delete objects that nobody needs, or raise --quota-backend-bytes.',

  examine(_, { cannotTell, list, options, read, report, skip }) {
    const quota = options.quotaBytes || lowestQuota(list(Pod, { namespace: 'kube-system' }));
    if (!quota) return skip('has no etcd whose flags show a quota: set the option quotaBytes');
    const sizes = read(ApiServerMetrics, {}).filter(({ name }) => name === 'apiserver_storage_size_bytes');
    if (sizes.length === 0) return cannotTell('the API server does not report the size of etcd');
    const size = Math.max(...sizes.map(({ value }) => value));
    if (size > quota * options.maxQuotaRatio)
      report('nearQuota', { size: formatBytes(size), quota: formatBytes(quota) }, { repair: shrink });
  },
});

function shrink(reader: Pick<Reader<typeof Pod>, 'list'>): Repair {
  const key = etcdKey(reader);
  if (!key || key === 'unknown') return {};
  return {
    fix: defragment(key),
    warning: 'Each member pauses in turn, so that requests can fail for some seconds.',
    advice: 'If the database stays large, delete objects that nobody needs, or raise --quota-backend-bytes.',
  };
}

/** The first member that is full stops all writes. Undefined: no member shows a quota. */
function lowestQuota(pods: readonly Pod[]): number | undefined {
  const quotas = pods.filter(pod => isLive(pod) && componentOf(pod) === 'etcd').flatMap(pod => quotaOf(pod) ?? []);
  return quotas.length > 0 ? Math.min(...quotas) : undefined;
}

/** Undefined: a file, an environment variable or another program sets the quota, or the quota is turned off. */
function quotaOf(pod: Pod): number | undefined {
  const flags = flagsOf(pod);
  // `--cluster-name` is a flag of etcd-manager, which kOps uses.
  if (flags && (flags.has('config-file') || flags.has('cluster-name'))) return undefined;
  const text = flags?.get('quota-backend-bytes') ?? '0';
  return /^\d+$/.test(text) ? Number(text) || defaultQuota : undefined;
}
