import { defineCheck, describe, excerpt, formatRef } from 'kubefault/sdk';
import { Gateway, GRPCRoute, HTTPRoute, parentsOf } from './facts.ts';
import { correctParent } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every HTTPRoute and GRPCRoute is Accepted, and its references resolve',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/gateway/',
  subject: [HTTPRoute, GRPCRoute],
  ignores: ['being-deleted'],
  reads: [Gateway],
  grace: '2m',
  since: { written: 'spec' },
  messages: {
    rejected: 'is not Accepted by {parent}: {reason}',
    unresolved: 'is Accepted by {parent}, but ResolvedRefs is False: {reason}',
    noGateway: { text: 'refers to {parent}, which does not exist', repair: 'Create {parent}, or correct parentRefs.' },
    noAnswer: {
      text: 'refers to {parent}, but no controller has reported a status',
      repair: 'Check that the GatewayClass of the Gateway exists, and that its controller runs.',
    },
  },
  repair: 'Correct the error that the condition reports.',

  examine(route, { cannotTell, get, report, skip }) {
    const parents = parentsOf(route);
    if (parents.length === 0) return skip('has no parentRefs');
    for (const [index, { kind, namespace, name, isGateway, key, reports }] of parents.entries()) {
      const ref = { kind, namespace, name };
      const parent = formatRef(ref);
      const at = { key, related: [ref], repair: () => ({ look: describe(route) }) };
      // A controller can leave its old status on the route after the Gateway is gone.
      if (isGateway && !get(Gateway, { namespace, name })) {
        report('noGateway', { parent }, { ...at, repair: reader => correctParent(route, index, ref, reader) });
        continue;
      }
      const { generation } = route.metadata;
      const current = reports.flat().filter(({ observedGeneration = generation }) => observedGeneration === generation);
      const failed = current.find(({ type, status }) => type === 'Accepted' && status === 'False');
      const broken = failed ?? current.find(({ type, status }) => type === 'ResolvedRefs' && status === 'False');
      if (broken) {
        const reason = excerpt([broken.reason, broken.message].filter(Boolean).join(': '));
        const since = broken.lastTransitionTime;
        report(failed ? 'rejected' : 'unresolved', { parent, reason }, { ...at, since });
      } else if (reports.length === 0) report('noAnswer', { parent }, at);
      else if (!current.some(({ type, status }) => type === 'Accepted' && status === 'True'))
        cannotTell(`the controller of ${parent} has not observed the latest generation`);
    }
  },
});
