import {
  EndpointSlice,
  MutatingWebhookConfiguration,
  Namespace,
  Pod,
  ReplicaSet,
  Service,
  ValidatingWebhookConfiguration,
} from 'kubefault/resources';
import { defineCheck, problemOfCaBundle, type Repair, webhookBackend } from 'kubefault/sdk';
import { describeWebhook, failedCalls, reachesSystem } from './facts.ts';
import { repairWebhook } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every admission webhook is reachable',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#failure-policy',
  subject: [ValidatingWebhookConfiguration, MutatingWebhookConfiguration],
  reads: [Service, EndpointSlice, Pod, ReplicaSet, Namespace],
  messages: {
    blocks: 'webhook {webhook} blocks matching requests: {problem}',
    blocksSystem: {
      text: 'webhook {webhook} blocks matching requests, including Nodes, or Pods or Leases in kube-system: {problem}',
      severity: 'critical',
    },
    passedOver: { text: 'webhook {webhook} is skipped (failurePolicy Ignore): {problem}', severity: 'low' },
    untrusted: {
      text: 'webhook {webhook} has no caBundle: calls fail with x509 unless the API server already trusts its CA',
      confidence: 'suspected',
    },
    untrustedIgnored: {
      text: 'webhook {webhook} (failurePolicy Ignore) has no caBundle, so the API server may skip the webhook',
      severity: 'low',
      confidence: 'suspected',
    },
  },
  repair:
    'Repair the Service, the Pods or the caBundle of webhook {webhook}. If nobody needs the webhook, remove the webhook.',
  fields: ['clientConfig'],
  causedBy: {
    'service/target-port-mismatch': 'reference',
    'service/named-target-port-unresolved': 'reference',
    'network/network-policy-isolates-service': 'reference',
    'service/endpoint-unreachable': 'reference',
    'service/no-ready-endpoints': 'reference',
    'service/selector-matches-no-pods': 'reference',
    'network/cross-node-pod-traffic-fails': 'related',
  },

  examine(configuration, { cannotTell, derive, get, list, older, report, skip }) {
    const webhooks = (configuration.webhooks ?? []).filter(({ rules }) => rules?.length);
    if (webhooks.length === 0) return skip('has no webhook with rules');
    for (const webhook of webhooks) {
      const { name = '', clientConfig: { url, service, caBundle = '' } = {}, failurePolicy } = webhook;
      const backend = webhookBackend(service, { derive, get, list });
      if (!name || (!backend && !url)) {
        cannotTell('a webhook has no name, or names neither a Service nor a URL');
        continue;
      }
      const ca = caBundle === '' ? undefined : problemOfCaBundle(caBundle, time => older(time, '0s'));
      const known = [backend, ca].filter(part => part?.problem !== undefined);
      // If failurePolicy is Ignore, the API server does not report failed calls.
      const isFatal = failurePolicy !== 'Ignore';
      const failed = known.length === 0 && isFatal ? derive(failedCalls).get(name) : undefined;
      const problem = [...known, failed].flatMap(part => part?.problem ?? []).join('; ');
      const related = [...(backend?.related ?? []), ...(failed?.related ?? [])];
      const at = { key: name, since: (known[0] ?? failed)?.since, related };
      const repair = (): Repair => repairWebhook(configuration, name, { get, list });
      if (problem && isFatal)
        report(
          reachesSystem(webhook, { list }) ? 'blocksSystem' : 'blocks',
          { webhook: name, problem },
          { ...at, repair },
        );
      else if (problem) report('passedOver', { webhook: name, problem }, { ...at, repair });
      else if (backend && caBundle === '') report(isFatal ? 'untrusted' : 'untrustedIgnored', { webhook: name }, at);
    }
  },

  evidence: configuration => (configuration.webhooks ?? []).map(describeWebhook),
});
