import { PodLogSample } from 'kubefault/documents';
import { Pod, Service } from 'kubefault/resources';
import {
  command,
  complaintsIn,
  defineCheck,
  excerpt,
  fieldsOfSettings,
  isReady,
  programLacks,
  sampledLogs,
  servicesByAddressIn,
  servicesIn,
} from 'kubefault/sdk';

/** Errors from which an application cannot recover by itself. */
const errors = [
  '(?<!non-?|not )\\bFATAL\\b|\\bpanic: ',
  // A server does not answer.
  'connection refused|ECONNREFUSED|no route to host|EHOSTUNREACH|i/o timeout|ETIMEDOUT|connection timed out',
  'context deadline exceeded|code = Unavailable|StatusCode\\.UNAVAILABLE|upstream connect error|Broker may not be available',
  'too many connections',
  // A certificate is rejected.
  'x509: |certificate (?:has expired|verify failed|signed by unknown)|CERT_HAS_EXPIRED|self[- ]signed certificate',
  'unable to verify the first certificate|PKIX path (?:building|validation) failed',
  // The application lacks memory, file descriptors or disk space.
  'OutOfMemoryError|too many open files|\\bEMFILE\\b|no space left on device|\\bENOSPC\\b|read-only file system|\\bEROFS\\b',
];
const error = new RegExp(errors.join('|'), 'i');

export default defineCheck({
  version: 2,
  title: 'No Ready container keeps logging connection, certificate, resource or fatal errors',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [PodLogSample],
  enriches: [Service],
  messages: { errors: 'container {container} is ready, but logged {count} errors in 15 minutes: {line}' },
  repair: 'Correct the error that container {container} logs, or repair the server that the error names.',
  fields: [...fieldsOfSettings, 'container.image', 'container.volumeMounts', 'container.securityContext'],
  causedBy: {
    ...programLacks,
    'service/no-ready-endpoints': 'related',
    'service/target-port-mismatch': 'related',
    'service/named-target-port-unresolved': 'related',
    'service/cluster-ip-unreachable': 'related',
    'network/network-policy-isolates-service': 'related',
  },

  examine(pod, { derive, older, read, report, skip }) {
    if (!isReady(pod)) return skip('is not Ready, and other checks read its log');
    for (const log of sampledLogs(pod, { derive, read })) {
      const errors = complaintsIn(log, text => error.test(text), { fewest: 5, older });
      const last = errors.at(-1);
      if (!last) continue;
      const { container } = log;
      const data = { container, count: errors.length, line: excerpt(last.text) };
      report('errors', data, {
        key: container,
        since: errors[0]?.at,
        repair: () => ({ look: command`kubectl logs ${pod} -c ${container} --since=15m` }),
        related: reader => [...servicesIn([last.text], pod, reader), ...servicesByAddressIn(last.text, reader)],
      });
    }
  },
});
