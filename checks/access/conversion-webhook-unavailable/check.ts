import { CustomResourceDefinition, EndpointSlice, Namespace, Pod, Service } from 'kubefault/resources';
import {
  command,
  defineCheck,
  excerpt,
  lastWritten,
  problemOfCaBundle,
  type Reader,
  type Repair,
  webhookBackend,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every conversion webhook of a CustomResourceDefinition is available',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#webhook-conversion',
  subject: CustomResourceDefinition,
  ignores: ['being-deleted'],
  reads: [Service, EndpointSlice, Pod, Namespace],
  // Operators often start, or get their certificate, after their CRDs are created.
  grace: '2m',
  messages: {
    unavailable: 'has an unavailable conversion webhook, so requests for its custom resources can fail: {problem}',
    notNeeded: {
      text: 'has an unavailable conversion webhook, but only one version and nothing to convert: {problem}',
      severity: 'low',
    },
  },
  repair: 'Start the operator that runs the webhook, or correct the Service and the caBundle in spec.conversion.',
  causedBy: {
    'service/no-ready-endpoints': 'related',
    'service/selector-matches-no-pods': 'related',
    'network/cross-node-pod-traffic-fails': 'related',
  },

  examine({ metadata, spec, status }, { cannotTell, derive, get, list, older, report, skip }) {
    const { conversion, group = '', names, versions = [] } = spec ?? {};
    if (conversion?.strategy !== 'Webhook') return skip('has no conversion webhook');
    const { caBundle = '', service, url } = conversion.webhook?.clientConfig ?? {};
    const backend = webhookBackend(service, { derive, get, list });
    if (!backend && !url) return cannotTell('the conversion webhook has neither a Service nor a URL');
    // A webhook with a URL can have a certificate from a public CA.
    const ca = caBundle === '' && url ? undefined : problemOfCaBundle(caBundle, time => older(time, '0s'));
    const call = derive(failedConversions).find(
      ({ kind }) => kind.startsWith(`${group}/`) && kind.endsWith(` ${names?.kind}`),
    );
    const found = [backend, ca, call].find(part => part?.problem);
    if (!found?.problem) return;
    const stored = status?.storedVersions ?? [];
    const hasOneVersion = stored.length === 1 && versions.every(({ name, served }) => !served || name === stored[0]);
    const since = found.since ?? lastWritten(metadata, 'spec');
    const repair = (): Repair | undefined =>
      service?.namespace === undefined
        ? undefined
        : { look: command`kubectl get services,endpointslices,pods -n ${service.namespace}` };
    const at = { since, related: backend?.related ?? [], repair };
    report(hasOneVersion ? 'notNeeded' : 'unavailable', { problem: found.problem }, at);
  },

  evidence: ({ spec }) => {
    const { service, url } = spec?.conversion?.webhook?.clientConfig ?? {};
    const versions = (spec?.versions ?? []).filter(({ served }) => served).map(({ name }) => name);
    return [
      `webhook: ${service ? `Service ${service.namespace}/${service.name}, port ${service.port ?? 443}` : url}`,
      `served versions: ${versions.join(', ')}`,
    ];
  },
});

/** Matches the API server error: `conversion webhook for example.com/v1, Kind=Report failed: Post ...`. */
const failure = /conversion webhook for (\S+), Kind=(\w+) failed: (.*)/s;

/** A fact for `derive`: failed conversions, from the conditions of Namespaces that are stuck in Terminating. */
const failedConversions = ({ list }: Reader<typeof Namespace>) =>
  list(Namespace).flatMap(({ metadata, status }) =>
    (status?.conditions ?? []).flatMap(({ lastTransitionTime: since, message = '', status }) => {
      const [, version, kind, why = ''] = failure.exec(message) ?? [];
      if (status !== 'True' || !kind) return [];
      const problem = `Namespace ${metadata.name} is stuck in Terminating: ${excerpt(why, 120)}`;
      return [{ kind: `${version} ${kind}`, problem, since }];
    }),
  );
