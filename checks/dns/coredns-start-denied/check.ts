import { PodLog } from 'kubefault/documents';
import { Pod, Service } from 'kubefault/resources';
import {
  containerStatuses,
  containersWithoutState,
  defineCheck,
  excerpt,
  findClusterDns,
  isFinished,
  isReady,
} from 'kubefault/sdk';
import { repairOf } from './repair.ts';

/**
 * Matches the line in which the container runtime or CoreDNS reports that the kernel denied the binary or the port:
 * `exec /coredns: operation not permitted`, `listen tcp :53: bind: permission denied`.
 */
const refusal =
  /\bexec(?: user process caused)?:? .*(?:operation not permitted|permission denied)|\blisten (?:tcp|udp) \S+ bind: permission denied/i;

export default defineCheck({
  version: 1,
  title: 'Every cluster DNS Pod is permitted to execute its binary and to bind its port',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#coredns-pods-have-crashloopbackoff-or-error-state',
  subject: Pod,
  ignores: ['being-deleted'],
  reads: [Service],
  documents: [PodLog],
  fields: ['securityContext', 'container.image'],
  messages: {
    denied: 'container {container} is not permitted to start: {line}',
    deniedNoneReady: {
      escalates: 'denied',
      text: 'container {container} is not permitted to start, and no cluster DNS Pod is Ready: {line}',
      severity: 'critical',
    },
  },
  repair: 'Check the securityContext of the container, and the log of SELinux or AppArmor on the Node.',

  examine(pod, { cannotTell, derive, list, read, report, settings, skip }) {
    const dns = findClusterDns(settings, { derive, list });
    if (!dns.includes(pod)) return skip('is not a cluster DNS Pod');
    if (isFinished(pod)) return skip('has terminated and will not restart');
    if (isReady(pod)) return;
    if (!pod.status?.phase || containersWithoutState(pod).length > 0)
      cannotTell('the state of a container is not reported');

    for (const { name: container = '', restartCount, state, lastState } of containerStatuses(pod)) {
      const end = state?.terminated ?? lastState?.terminated;
      const hasExited = end !== undefined || restartCount !== 0;
      if (!hasExited || end?.exitCode === 0) continue;
      const at = {
        key: container,
        since: end?.finishedAt,
        recurs: true,
        hasHealthyPeer: () => dns.ready().length > 0,
        repair: () => repairOf(pod, container),
      };
      if (refusal.test(end?.message ?? '')) {
        report('denied', { container, line: excerpt(end?.message ?? '') }, at);
        continue;
      }
      // After a StartError, the message has the reason, and there is no log.
      if (end?.reason === 'StartError') continue;
      // While a container waits for its restart, its current log is still the log of the last run.
      const previous = state?.running !== undefined;
      const { name, namespace = '' } = pod.metadata;
      const log = read(PodLog, { namespace, pod: name, container, ...(previous && { previous }) });
      const line = log?.tail.findLast(({ text }) => refusal.test(text));
      if (line) report('denied', { container, line: excerpt(line.text) }, at);
      else if (!log) cannotTell('the log of a terminated container is gone');
    }
  },

  evidence: ({ spec }) =>
    (spec?.containers ?? []).map(({ name, securityContext: { allowPrivilegeEscalation, capabilities } = {} }) => {
      const { add = [], drop = [] } = capabilities ?? {};
      const escalation = allowPrivilegeEscalation === false ? ', allowPrivilegeEscalation: false' : '';
      return `container ${name}: adds ${add.join(', ') || 'no capability'}, drops ${drop.join(', ') || 'none'}${escalation}`;
    }),
});
