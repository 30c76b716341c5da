import { Job, Pod } from 'kubefault/resources';
import { defineCheck, excerpt, isLive, showLog, toRef, wantsPods } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No sidecar keeps a Job running after its main container has Completed',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#jobs-with-sidecar-containers',
  subject: Job,
  ignores: ['being-deleted'],
  reads: [Pod],
  grace: '5m',
  messages: {
    // Two containers of a Job can also do different work, and need different times for it.
    blocked: {
      text: 'does not complete: container {done} has Completed, but container {running} is still running',
      confidence: 'suspected',
    },
    blockedAfterFailure:
      'neither fails nor retries: container {done} has failed, but container {running} is still running',
  },
  repair:
    'Move container {running} to initContainers with restartPolicy: Always, and recreate the Job. Or let {done} stop {running}.',

  examine(job, { list, report, skip }) {
    if (!wantsPods(job)) return skip('is finished or suspended');
    for (const pod of list(Pod, { namespace: job.metadata.namespace, owner: toRef(job) }).filter(isLive)) {
      // Native sidecars are init containers. The kubelet stops them once all other containers have terminated.
      const statuses = pod.status?.containerStatuses ?? [];
      const [done] = statuses
        .flatMap(({ name, state }) => (hasEnded(pod, state?.terminated) ? [{ name, ...state?.terminated }] : []))
        .toSorted((a, b) => Date.parse(a.finishedAt ?? '') - Date.parse(b.finishedAt ?? ''));
      const running = statuses.find(({ state }) => state?.running);
      if (!done || !running) continue;
      const data = { done: done.name ?? '', running: running.name ?? '' };
      report(done.exitCode === 0 ? 'blocked' : 'blockedAfterFailure', data, {
        key: pod.metadata.name,
        since: done.finishedAt,
        related: [toRef(pod)],
        repair: () => ({ look: showLog(pod, data.running) }),
      });
    }
  },

  *evidence(job, { list }) {
    const { activeDeadlineSeconds: deadline } = job.spec ?? {};
    yield deadline === undefined ? 'activeDeadlineSeconds is not set' : `activeDeadlineSeconds: ${deadline}`;
    for (const { status } of list(Pod, { namespace: job.metadata.namespace, owner: toRef(job) }))
      for (const { name, image, state } of status?.containerStatuses ?? [])
        if (state?.running) yield `container ${name} runs image ${excerpt(image ?? '(unknown)')}`;
  },
});

/** Has a container terminated for good? With restartPolicy OnFailure, the kubelet restarts a container that failed. */
const hasEnded = ({ spec }: Pod, end: { readonly exitCode?: number | undefined } | undefined): boolean =>
  end !== undefined && (end.exitCode === 0 || spec?.restartPolicy === 'Never');
