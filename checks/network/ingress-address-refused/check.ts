import { EventsOf } from 'kubefault/documents';
import { Ingress } from 'kubefault/resources';
import { defineCheck, describe, eventTimes, excerpt, oldestFirst, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No controller fails to give an Ingress its address',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/ingress/#prerequisites',
  subject: Ingress,
  ignores: ['being-deleted'],
  documents: [EventsOf],
  grace: '5m',
  messages: { refused: 'has no address, and its controller reports {reason}: {message}' },
  repair: 'Correct what the controller reports: an annotation of the Ingress, or a permission or a quota at the cloud.',
  causedBy: { 'network/ingress-reference-broken': 'same-object', 'network/ingress-unclaimed': 'same-object' },

  examine(ingress, { read, report, skip }) {
    if (ingress.status?.loadBalancer?.ingress?.length) return;
    // cert-manager and external-dns write events on an Ingress too, and give it no address.
    const events = oldestFirst(read(EventsOf, toRef(ingress))).filter(
      ({ source, reportingComponent }) =>
        !/cert-manager|external-dns|kyverno/.test(source?.component ?? reportingComponent ?? ''),
    );
    // GKE and ingress-nginx write the Normal event Sync before each attempt.
    const last = events.findLast(
      ({ type, message = '' }) => type === 'Warning' || /success|was added or updated/i.test(message),
    );
    if (last?.type !== 'Warning') return skip('has no address, and no controller reports an error');
    const data = { reason: excerpt(last.reason ?? 'an error', 60), message: excerpt(last.message ?? '', 400) };
    report('refused', data, {
      since: eventTimes(last).first,
      recurs: true,
      repair: () => ({ look: describe(ingress) }),
    });
  },
});
