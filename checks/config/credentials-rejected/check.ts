import { PodLog, PodLogSample } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  complaintsIn,
  containerStatuses,
  containersWithoutState,
  defineCheck,
  excerpt,
  fieldsOfSettings,
  type Repair,
  searchedLogs,
  showLastRun,
  showLog,
} from 'kubefault/sdk';
import { isRefusal, isServer } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No container logs authentication failures',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [PodLog, PodLogSample],
  messages: {
    refused: 'container {container} fails to authenticate to a server, or is denied access: {line}',
    refuses: {
      text: 'container {container} rejects the credentials or permissions of a client: {line}',
      severity: 'medium',
      repair: 'Find the client in the log line, and configure the client with valid credentials.',
    },
  },
  repair: 'Compare the Secret of container {container} with the account on the server. Then restart the Pods.',
  causedBy: {
    'config/unresolved-variable-reference': 'same-pod',
    'config/envfrom-invalid-keys-skipped': 'same-pod',
    'config/secret-value-mangled': 'reference',
    'config/stale-config-in-running-pod': 'same-pod',
  },

  examine(pod, { cannotTell, derive, older, read, report }) {
    // A restarted container has two logs.
    const reported = new Set<string>();
    for (const log of searchedLogs(pod, { derive, older, read })) {
      const { container } = log;
      if (reported.has(container)) continue;
      const isReady = containerStatuses(pod).some(({ name, ready }) => name === container && ready);
      const refusals = complaintsIn(log, text => isRefusal(text, isReady), { fewest: 2, older });
      const last = refusals.at(-1);
      if (!last) continue;
      const message = isServer(pod, container) ? 'refuses' : 'refused';
      const fields = message === 'refused' ? [...fieldsOfSettings, 'secret', 'serviceAccountName'] : [];
      const repair = (): Repair => ({ look: isReady ? showLog(pod, container) : showLastRun(pod, container) });
      report(
        message,
        { container, line: excerpt(last.text) },
        { key: container, since: refusals[0]?.at, fields, repair },
      );
      reported.add(container);
    }
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
  },
});
