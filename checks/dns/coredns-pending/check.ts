import { EventsOf } from 'kubefault/documents';
import { Node, Pod, Service } from 'kubefault/resources';
import { condition, defineCheck, describe, eventTime, excerpt, findClusterDns, toRef } from 'kubefault/sdk';
import { pendingReason, relatedNodes } from './facts.ts';

const relevantReasons = new Set(['FailedScheduling', 'FailedCreatePodSandBox', 'NetworkNotReady', 'FailedMount']);

export default defineCheck({
  version: 2,
  title: 'No cluster DNS Pod is stuck in Pending',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#coredns-is-stuck-in-the-pending-state',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service, Node],
  enriches: [EventsOf],
  grace: '5m',
  messages: {
    pending: 'is Pending: {problem}',
    pendingNoneReady: {
      escalates: 'pending',
      text: 'is Pending, and no cluster DNS Pod is Ready: {problem}',
      severity: 'critical',
    },
  },
  repair: 'Repair what the events report: an untolerated taint, insufficient CPU or memory, or a missing CNI plugin.',
  causedBy: {
    'scheduling/untolerated-taint': 'same-pod',
    'scheduling/no-schedulable-nodes': 'cluster-wide',
    'scheduling/pod-unschedulable': 'same-pod',
    'network/cni-not-initialized': 'related',
    'network/pod-sandbox-failed': 'same-pod',
    'node/cloud-provider-uninitialized': 'related',
    'dns/resources-missing': 'reference',
    'control-plane/scheduler-inactive': 'cluster-wide',
    'workload/image-pull-failure': 'same-pod',
  },

  examine(pod, { cannotTell, derive, get, list, report, settings, skip }) {
    const dns = findClusterDns(settings, { derive, list });
    if (!dns.includes(pod)) return skip('is not a cluster DNS Pod');
    if (pod.status?.phase === undefined) return cannotTell('its phase is not reported');
    if (pod.status.phase !== 'Pending') return;
    const name = pod.spec?.nodeName;
    // The time when the Pod was scheduled, or when it became unschedulable.
    const since = condition(pod, 'PodScheduled')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
    const problem = name ? `on Node ${name}` : pendingReason(pod, undefined);
    report(
      'pending',
      { problem },
      {
        since,
        repair: () => ({ look: describe(pod) }),
        fields: name
          ? ['image', 'volumes', 'nodeName']
          : ['requests', 'nodeSelector', 'affinity', 'tolerations', 'topologySpreadConstraints', 'schedulerName'],
        notCausedBy: name ? ['scheduling/no-schedulable-nodes', 'control-plane/scheduler-inactive'] : [],
        related: reader => relatedNodes(pod, reader),
        instead: () => (name ? ['pending', { problem: pendingReason(pod, get(Node, { name })) }] : undefined),
        hasHealthyPeer: () => dns.ready().length > 0,
      },
    );
  },

  *evidence(pod, { read }) {
    const events = read(EventsOf, toRef(pod)).filter(({ reason = '' }) => relevantReasons.has(reason));
    for (const event of events.slice(-3))
      yield `${eventTime(event) ?? ''} ${event.reason}: ${excerpt(event.message ?? '')}`;
  },
});
