import { Pod } from 'kubefault/resources';
import { command, condition, defineCheck, describe, excerpt, json, lastWritten, type Repair } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Pod has the CPU and memory that its resize asks for',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/#pod-resize-status',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  grace: '10m',
  messages: {
    infeasible: {
      text: 'is not resized, and the kubelet will not try again: Infeasible: {reason}',
      repair: 'Ask for less, or replace the Pod on a larger Node.',
    },
    deferred: {
      text: 'is not resized, because its Node has no room: Deferred: {reason}',
      repair: 'Move other Pods off the Node, or replace this Pod.',
    },
    stuck: {
      text: 'has a resize that does not finish: {reason}',
      repair: 'If the container uses more memory than its new limit, raise the limit again.',
    },
  },

  examine(pod, { report }) {
    const [pending, running] = ['PodResizePending', 'PodResizeInProgress'].map(type => condition(pod, type));
    const open = [pending, running].find(found => found?.status === 'True');
    // Before v1.33, the field `resize` has the state.
    const state = open ? (open === pending ? open.reason : 'InProgress') : pod.status?.resize;
    if (!open && !state) return;
    const reason = excerpt(open?.message || open?.reason || 'the kubelet reports no reason');
    const at = {
      since: open?.lastTransitionTime ?? lastWritten(pod.metadata, 'spec'),
      repair: () => ({ look: describe(pod) }),
    };
    if (state === 'Infeasible')
      report('infeasible', { reason }, { ...at, grace: '1m', repair: () => cancelResize(pod) });
    else report(state === 'Deferred' ? 'deferred' : 'stuck', { reason }, at);
  },
});

/** The status has the resources with which each container runs. */
function cancelResize(pod: Pod): Repair {
  const containers = (pod.status?.containerStatuses ?? []).flatMap(({ name, resources }) =>
    resources ? { name, resources } : [],
  );
  if (containers.length === 0) return { look: describe(pod) };
  return {
    fix: command`kubectl patch ${pod} --subresource=resize -p ${json({ spec: { containers } })}`,
    warning: 'Cancels the resize of this Pod. The Pod keeps the resources with which it runs.',
  };
}
