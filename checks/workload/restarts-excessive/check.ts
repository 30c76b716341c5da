import { earlier } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  containerStatuses,
  defineCheck,
  describeEnd,
  fieldsOfProgram,
  formatDuration,
  isInCrashLoop,
  plural,
  programLacks,
  showLastRun,
} from 'kubefault/sdk';

const EarlierPod = earlier(Pod);

export default defineCheck({
  version: 1,
  title: 'No container restarts many times an hour',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [EarlierPod],
  options: {
    maxRestarts: { description: 'Restarts allowed within the window', type: 'integer', minimum: 1, default: 5 },
    window: { description: 'The period for maxRestarts', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    often: 'container {container} has restarted {times} since {from}, more often than {allowed} in {window}',
  },
  repair: 'Correct the error in the log of the last run of container {container}.',
  fields: fieldsOfProgram,
  causedBy: {
    ...programLacks,
    'workload/oom-killed': 'same-pod',
    'workload/probe-restarts-container': 'same-pod',
    'workload/liveness-restarts': 'same-pod',
    'workload/completes-under-restart-always': 'same-pod',
    'node/unexpected-reboot': 'same-node',
    'node/container-runtime-down': 'same-node',
    'node/system-oom': 'same-node',
  },

  examine(pod, { cannotTell, older, options: { maxRestarts: allowed, window }, read, report, skip }) {
    const { creationTimestamp: created, name, namespace, uid } = pod.metadata;
    if (isInCrashLoop(pod, older)) return skip('is in a crash loop, which workload/crash-loop-back-off reports');
    for (const { name: container = '', restartCount: restarts, lastState, state } of containerStatuses(pod)) {
      if (restarts === undefined) cannotTell(`the restartCount of container ${container} is not reported`);
      if (restarts === undefined || restarts <= allowed) continue;
      const last = state?.running?.startedAt ?? state?.terminated?.finishedAt ?? lastState?.terminated?.finishedAt;
      if (last && older(last, window)) continue;

      /** Do these restarts since this time exceed the allowed rate? */
      const isOften = (count: number, from: string): boolean =>
        count > allowed && !older(from, (window * count) / allowed);
      const reportSince = (count: number, from: string): void => {
        const data = {
          container,
          times: plural(count, 'time'),
          from,
          allowed,
          window: formatDuration(window),
        };
        report('often', data, {
          key: container,
          since: last,
          recurs: true,
          repair: () => ({ look: showLastRun(pod, container) }),
        });
      };
      if (created && isOften(restarts, created)) {
        reportSince(restarts, created);
        continue;
      }
      const { from, object } = read(EarlierPod, { namespace, name });
      const before = object?.metadata.uid === uid ? containerStatuses(object ?? pod) : [];
      const count = restarts - (before.find(other => other.name === container)?.restartCount ?? 0);
      if (isOften(count, from)) reportSince(count, from);
      else if (count > allowed || !older(from, window))
        cannotTell(`container ${container} restarts, and the earlier recording does not show how many times an hour`);
    }
  },

  evidence: pod => containerStatuses(pod).flatMap(describeEnd),
});
