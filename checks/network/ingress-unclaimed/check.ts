import { Ingress, IngressClass } from 'kubefault/resources';
import { appliedSpecOf, command, defineCheck, describe, input, misspelt, patch, type Repair } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Ingress has an address, or an IngressClass that exists',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/ingress/#ingress-class',
  subject: Ingress,
  ignores: ['being-deleted'],
  reads: [IngressClass],
  grace: '1m',
  since: { written: 'spec' },
  options: {
    requireAddress: {
      description: 'Report each Ingress without an address. Some ingress controllers never assign an address',
      type: 'boolean',
      default: false,
    },
  },
  messages: {
    classMissing: 'has no address, and its IngressClass {class} does not exist',
    // Some controllers also serve an Ingress without a class.
    noClass: {
      text: 'has no address and no ingressClassName, and no default IngressClass exists',
      confidence: 'suspected',
    },
    noAddress: {
      text: 'has no address from the controller of its IngressClass {class}',
      repair:
        'Find out from the events of the Ingress, or from the log of its controller, why the Ingress gets no address.',
    },
  },
  repair: 'Set ingressClassName to an IngressClass that exists. If none exists, install an ingress controller.',
  fields: ['ingressClassName'],

  examine(ingress, { get, list, options, report }) {
    const { metadata, spec, status } = ingress;
    if ((status?.loadBalancer?.ingress ?? []).length > 0) return;
    const byAnnotation = metadata.annotations?.['kubernetes.io/ingress.class'];
    const name = spec?.ingressClassName ?? byAnnotation;
    const repair = (): Repair => setClass(ingress, list(IngressClass));
    if (name === undefined) {
      if (!list(IngressClass).some(isDefault)) return report('noClass', {}, { repair });
    } else if (byAnnotation === undefined && !get(IngressClass, { name }))
      return report('classMissing', { class: name }, { repair });
    // Cloud providers need minutes for a new load balancer.
    if (options.requireAddress)
      report(
        'noAddress',
        { class: name ?? '(default)' },
        { grace: '10m', repair: () => ({ look: describe(ingress) }) },
      );
  },

  evidence: (_, { list }) => [
    `IngressClasses: ${
      list(IngressClass)
        .map(({ metadata, spec }) => `${metadata.name} (${spec?.controller})`)
        .join(', ') || '(none)'
    }`,
  ],
});

/** The API server gives the default class to each new Ingress that names no class. */
const isDefault = ({ metadata }: IngressClass): boolean =>
  metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true';

/** Sets the last applied class, the class with a similar name, or the only class. */
function setClass(ingress: Ingress, classes: readonly IngressClass[]): Repair {
  const names = classes.map(({ metadata }) => metadata.name);
  const look = command`kubectl get ingressclasses`;
  const set = (ingressClassName: unknown): Repair => ({ fix: patch(ingress, { spec: { ingressClassName } }) });
  const applied = names.find(name => name === appliedSpecOf(ingress)?.ingressClassName);
  const meant = applied ?? misspelt(ingress.spec?.ingressClassName ?? '', names);
  if (meant !== undefined) return set(meant);
  if (names.length !== 1) return names.length === 0 ? { look } : { ...set(input('CLASS')), look };
  return {
    ...set(names[0]),
    warning: `Publishes the Ingress through the controller of ${names[0]}, which may be public.`,
  };
}
