import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

/** Deletes the rules that lead to cluster DNS. */
const deleteRules = `iptables-save -t nat | grep '^-A KUBE-SERVICES.*kube-system/kube-dns' |
  while read -r _ rule; do eval "iptables -t nat -D $rule"; done`;

export default defineScenario({
  title: 'A worker loses the iptables rules of a Service while its kube-proxy hangs',
  fails: { 'kube-proxy/rules-missing': [{ on: 'Node <worker>', message: 'missing' }] },
  mayFail: { 'workload/application-error-logs': 'programs on the worker cannot look up names' },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', `pkill -STOP kube-proxy; ${deleteRules}`),
  works: resolvesServices,
  repair: async ({ kubectl, name, onNode }) => {
    await onNode('worker', 'pkill -CONT kube-proxy || true');
    const selector = ['-l', 'k8s-app=kube-proxy', '--field-selector', `spec.nodeName=${name}-worker`];
    await kubectl(['delete', 'pod', '-n', 'kube-system', ...selector]);
  },
});
