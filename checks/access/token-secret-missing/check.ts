import { EventsOf } from 'kubefault/documents';
import { Pod, ServiceAccount } from 'kubefault/resources';
import {
  command,
  containerStatuses,
  defineCheck,
  isSetUp,
  keyedReferences,
  perTemplate,
  type Repair,
  startFailures,
  toRef,
} from 'kubefault/sdk';

/** Until version 1.24, Kubernetes created a Secret with such a name for each ServiceAccount. */
const legacyToken = /^(.+)-token-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** The legacy token Secrets that a Pod spec needs. */
const legacyTokensIn = perTemplate(spec => {
  const names = keyedReferences(spec, 'Secret').flatMap(({ name, optional }) => (optional ? [] : name));
  return [...new Set(names)].filter(name => legacyToken.test(name));
});

/** Creates a Secret that the controller manager fills with a token of the ServiceAccount. */
function tokenFor(account: ServiceAccount | undefined, secret: string): Repair | undefined {
  if (!account) return undefined;
  const { name, namespace = '' } = account.metadata;
  const draft = command`kubectl create secret generic ${secret} -n ${namespace} --type=kubernetes.io/service-account-token --dry-run=client -o json`;
  return {
    fix: command`${draft} | kubectl annotate --local -f - kubernetes.io/service-account.name=${name} -o json | kubectl create -f -`,
    warning: 'Creates a token that never expires. The projected token that each Pod gets is safer.',
  };
}

export default defineCheck({
  version: 1,
  title: 'No Pod waits for a legacy ServiceAccount token Secret',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#legacy-serviceaccount-token-cleaner',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [EventsOf],
  enriches: [ServiceAccount],
  since: { condition: 'ContainersReady' },
  fields: ['secretKeyRef', 'secretRef', 'secret'],
  messages: {
    missing:
      'needs Secret {secret}, which is not found: Kubernetes no longer creates a token Secret for ServiceAccount {account}',
  },
  repair: 'Remove the reference to the Secret, and let the program read the projected token that each Pod gets.',

  examine(pod, { cannotTell, older, read, report, skip }) {
    const { creationTimestamp: since, namespace } = pod.metadata;
    if (!pod.spec?.containers?.length) return cannotTell('has no containers');
    const tokens = legacyTokensIn(pod.spec);
    if (tokens.length === 0) return skip('needs no legacy token Secret');
    const refused = containerStatuses(pod).flatMap(({ state }) => state?.waiting?.message ?? []);
    // The kubelet repeats an event every few minutes while a volume cannot be mounted.
    const failures = isSetUp(pod) ? [] : startFailures(pod, read(EventsOf, toRef(pod)), ['FailedMount']);
    const recent = failures.filter(({ last }) => last === undefined || !older(last, '10m'));
    const messages = [...refused, ...recent.map(({ message }) => message)];
    const missing = tokens.filter(name => messages.some(message => message.includes(`"${name}" not found`)));
    for (const secret of missing) {
      const account = legacyToken.exec(secret)?.[1] ?? '';
      const related = [{ kind: 'ServiceAccount', namespace, name: account }];
      report(
        'missing',
        { secret, account },
        {
          key: secret,
          related,
          repair: ({ get }) => tokenFor(get(ServiceAccount, { namespace, name: account }), secret),
        },
      );
    }
    if (missing.length === 0 && !isSetUp(pod))
      cannotTell('has not started, and no event names the Secret', since ? { since, grace: '3m' } : undefined);
  },
});
