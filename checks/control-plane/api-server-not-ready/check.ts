import { type ApiServerHealth, ApiServerLivez, ApiServerReadyz } from 'kubefault/documents';
import { Cluster } from 'kubefault/resources';
import { defineCheck, excerpt, type Repair, showComponentLogs } from 'kubefault/sdk';

const paths = [
  { path: 'readyz', document: ApiServerReadyz },
  { path: 'livez', document: ApiServerLivez },
] as const;

export default defineCheck({
  version: 1,
  title: 'An API server that responds passes /readyz and /livez',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/using-api/health-checks/',
  subject: Cluster,
  documents: [ApiServerReadyz, ApiServerLivez],
  grace: '15s',
  options: {
    ignoreChecks: {
      description: 'Names of readiness checks that may fail',
      type: 'array',
      items: { type: 'string' },
      default: [] as readonly string[],
    },
  },
  messages: {
    checkFails: 'its API server reports that {check} fails (/{path})',
    statusOnly: 'its API server returns {status} for /{path} and names no failing check',
  },
  repair: 'Read the log of the API server, which has the reason. On a control plane Node, the log is in /var/log/pods.',
  causedBy: {
    'access/secret-decryption-failing': 'cluster-wide',
    'etcd/api-server-cannot-reach-etcd': 'cluster-wide',
    'etcd/member-unhealthy': 'cluster-wide',
    'etcd/slow-disk': 'cluster-wide',
  },

  examine({ outage }, { options, read, report }) {
    // If lists fail too, the problem is more than a slow start or a shutdown.
    const at =
      outage === undefined ? { repair: (): Repair => ({ look: showComponentLogs('kube-apiserver') }) } : { grace: 0 };
    const handled = new Set<string>(options.ignoreChecks);
    for (const { path, document } of paths) {
      const health = read(document, {});
      const names = failing(health).map(({ name }) => name);
      if (!health.healthy && names.length === 0) report('statusOnly', { status: health.status, path }, { key: path });
      for (const name of names.filter(name => !handled.has(name)))
        report('checkFails', { check: excerpt(name, 100), path }, { ...at, key: name });
      for (const name of names) handled.add(name);
    }
  },

  evidence: (_, { read }) =>
    paths.flatMap(({ path, document }) =>
      failing(read(document, {})).map(({ name, detail }) => excerpt(`/${path}: ${name} ${detail}`)),
    ),
});

const failing = ({ checks }: ApiServerHealth) => checks.filter(({ ok }) => !ok);
