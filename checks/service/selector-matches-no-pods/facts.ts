import { ReplicaSet, type Service } from 'kubefault/resources';
import {
  type Labels,
  lastWritten,
  latest,
  misspelt,
  type PodTemplate,
  type Reader,
  type Ref,
  selectsTemplate,
} from 'kubefault/sdk';

/**
 * Finds out whether a Service targets the wrong workload. Undefined: it does not seem so. All three signs must hold:
 * - The namespace has a workload with the name of the Service, and the Service does not select its Pods.
 * - No other Service selects these Pods either.
 * - The workload that the Service selects has an unrelated name. `web-green` is related to `web`.
 */
export function otherProgramOf(
  { metadata: { name }, spec }: Service,
  templates: readonly PodTemplate[],
  services: readonly Service[],
): { readonly found: PodTemplate; readonly meant: PodTemplate } | undefined {
  const selector = spec?.selector ?? {};
  const [found, ...more] = templates.filter(template => selectsTemplate(selector, template));
  const meant = templates.find(({ of, isWanted }) => of.name === name && isWanted);
  if (!found || !meant || [found, ...more].some(({ of }) => areRelated(of.name, name))) return undefined;
  const isSelected = services.some(other => {
    const ofOther = other.spec?.selector ?? {};
    return Object.keys(ofOther).length > 0 && selectsTemplate(ofOther, meant);
  });
  return isSelected ? undefined : { found, meant };
}

export const areRelated = (one: string, other: string): boolean => one.includes(other) || other.includes(one);

/**
 * A running Job whose Pods a Service selects beside those of its server. Such a Pod is Ready and gets traffic. A named
 * targetPort leaves out Pods without this port. A headless Service routes no traffic.
 */
export function jobBesideServer({ spec }: Service, templates: readonly PodTemplate[]): Ref | undefined {
  const selected = templates.filter(template => template.isWanted && selectsTemplate(spec?.selector ?? {}, template));
  const hasServer = selected.some(({ of }) => of.kind !== 'Job');
  const hasNumber = spec?.ports?.some(({ targetPort }) => typeof targetPort !== 'string') === true;
  const job = selected.find(({ of }) => of.kind === 'Job');
  return hasServer && hasNumber && spec?.clusterIP !== 'None' ? job?.of : undefined;
}

/** The Deployment whose earlier revision the Service selects, if its latest revision is younger than the selector. */
export function relabellingOf(
  { metadata, spec }: Service,
  templates: readonly PodTemplate[],
  { list }: Pick<Reader<typeof ReplicaSet>, 'list'>,
): { readonly template: PodTemplate; readonly since: string } | undefined {
  for (const template of templates.filter(({ of }) => of.kind === 'Deployment')) {
    const revisions = list(ReplicaSet, { namespace: metadata.namespace, owner: template.of });
    const wasSelected = revisions.some(revision =>
      selectsTemplate(spec?.selector ?? {}, {
        of: template.of,
        labels: revision.spec?.template?.metadata?.labels ?? {},
      }),
    );
    const since = latest(revisions.flatMap(revision => revision.metadata.creationTimestamp ?? [])) ?? '';
    if (wasSelected && Date.parse(since) > Date.parse(lastWritten(metadata, 'spec') ?? '')) return { template, since };
  }
  return undefined;
}

/** The selector with the keys and values that exist in place of misspelt keys and values. */
export function withoutTypos(selector: Labels, templates: readonly PodTemplate[]): Labels {
  const existing = templates.flatMap(({ labels }) => Object.entries(labels));
  const corrected = (word: string, words: readonly string[]): string =>
    words.includes(word) ? word : (misspelt(word, words) ?? word);
  return Object.fromEntries(
    Object.entries(selector).map(([written, value]) => {
      const key = corrected(
        written,
        existing.map(([other]) => other),
      );
      return [
        key,
        corrected(
          value,
          existing.flatMap(([other, found]) => (other === key ? found : [])),
        ),
      ];
    }),
  );
}
