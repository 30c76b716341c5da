import { KubeletConfigz, PodLog } from 'kubefault/documents';
import { ConfigMap, Pod, Service } from 'kubefault/resources';
import { defineCheck, findClusterDns, isReady } from 'kubefault/sdk';
import { loopIn } from './facts.ts';
import { repairOf } from './repair.ts';

const corefile = { namespace: 'kube-system', name: 'coredns' } as const;

/** The `loop` plugin tests for a loop for this long after a start. Until then, a Pod with a loop can be Ready. */
const detection = '30s';

export default defineCheck({
  version: 2,
  title: 'No cluster DNS Pod crashes because of a forwarding loop',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#known-issues',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service],
  documents: [PodLog],
  enriches: [ConfigMap, KubeletConfigz],
  keeps: ['ConfigMap kube-system/coredns data.Corefile'],
  fields: ['dnsPolicy', 'dnsConfig'],
  messages: {
    looped: 'container {container} exited because of a DNS forwarding loop: {line}',
    loopedNoneReady: {
      escalates: 'looped',
      text: 'container {container} exited because of a DNS forwarding loop, and no cluster DNS Pod is Ready: {line}',
      severity: 'critical',
    },
  },
  repair: 'Let the Corefile, or resolvConf of the kubelet, name a nameserver that does not forward to cluster DNS.',
  causedBy: { 'dns/node-resolv-conf-loopback': 'same-node' },

  examine(pod, { cannotTell, derive, list, older, read, report, settings, skip }) {
    const { name, namespace = '' } = pod.metadata;
    const dns = findClusterDns(settings, { derive, list });
    if (!dns.includes(pod)) return skip('is not a cluster DNS Pod');
    const statuses = pod.status?.containerStatuses ?? [];
    const containers = new Set([...(pod.spec?.containers ?? []), ...statuses].map(({ name = '' }) => name));
    if (containers.size === 0) cannotTell('its containers are not known');
    for (const container of containers) {
      const { restartCount, state } = statuses.find(status => status.name === container) ?? {};
      const started = state?.running?.startedAt;
      const runsFor = (time: '30s' | '1h'): boolean => started !== undefined && older(started, time);
      if (isReady(pod) && runsFor(restartCount === 0 ? detection : '1h')) continue;

      const hasExited = state?.terminated !== undefined || (restartCount ?? 0) > 0;
      const loopOf = (previous: boolean): ReturnType<typeof loopIn> => {
        const log = read(PodLog, { namespace, pod: name, container, ...(previous && { previous }) });
        if (!log && hasExited) cannotTell('the log of a terminated container is gone');
        return loopIn(log);
      };
      const loop = loopOf(false) ?? (restartCount === 0 ? undefined : loopOf(true));
      if (loop) {
        const related = pod.spec?.nodeName ? [{ kind: 'Node', name: pod.spec.nodeName }] : [];
        const hasHealthyPeer = (): boolean => dns.ready().length > 0;
        report(
          'looped',
          { container, line: loop.line },
          { key: container, since: loop.at, related, hasHealthyPeer, repair: reader => repairOf(pod, reader) },
        );
      } else if (started !== undefined && !runsFor(detection)) {
        const reason = 'has just started, and the loop plugin tests for a loop for 30 seconds';
        cannotTell(reason, { since: started, grace: detection });
      }
    }
  },

  *evidence({ spec }, { get, read }) {
    const node = spec?.nodeName;
    yield `on Node ${node ?? '(none)'}, dnsPolicy ${spec?.dnsPolicy ?? 'ClusterFirst'}`;
    const lines = (get(ConfigMap, corefile)?.data?.['Corefile'] ?? '').split('\n');
    yield* lines.map(line => line.trim()).filter(line => /^(forward|proxy)\s/.test(line));
    if (node) yield `resolvConf of its kubelet: ${read(KubeletConfigz, { node }).resolvConf}`;
  },
});
