import { Pod, Service } from 'kubefault/resources';
import {
  appliedSpecOf,
  type Command,
  command,
  formatRef,
  isLive,
  type Labels,
  lastingLabels,
  narrowSelector,
  type PodTemplate,
  patch,
  type Reader,
  type Repair,
  selectsTemplate,
  setSelector,
  workloadOf,
} from 'kubefault/sdk';
import { areRelated, withoutTypos } from './facts.ts';

/** Selects the Pods of one template. The selector keeps its keys, if they tell these Pods from all others. */
export function selectOnly(service: Service, meant: PodTemplate, templates: readonly PodTemplate[]): Command {
  const keys = Object.keys(service.spec?.selector ?? {});
  const withSameKeys = Object.fromEntries(Object.entries(meant.labels).filter(([key]) => keys.includes(key)));
  const isExact = (labels: Labels): boolean =>
    Object.keys(labels).length > 0 && templates.every(other => other === meant || !selectsTemplate(labels, other));
  return setSelector(service, [withSameKeys, lastingLabels(meant.labels), meant.labels].find(isExact));
}

/** Finds the intended Pods: by the last applied selector, by a misspelt label, or by the name of the Service. */
export function selectIntended(
  service: Service,
  templates: readonly PodTemplate[],
  { list }: Pick<Reader<typeof Pod | typeof Service>, 'list'>,
): Repair {
  const { name, namespace = '' } = service.metadata;
  const selector = service.spec?.selector ?? {};
  const pods = list(Pod, { namespace })
    .filter(isLive)
    .map(pod => ({ of: workloadOf(pod), labels: pod.metadata.labels ?? {}, isWanted: true }));
  const all = [...templates, ...pods];
  const exact = [appliedSpecOf(service)?.selector, withoutTypos(selector, all)].find(
    labels => labels && Object.keys(labels).length > 0 && all.some(template => selectsTemplate(labels, template)),
  );
  if (exact) return { fix: setSelector(service, exact) };

  const workloads = [...templates, ...pods.filter(({ of }) => of.kind === 'Pod')];
  const servers = workloads.filter(({ of, isWanted }) => isWanted && of.kind !== 'Job');
  const selectors = list(Service, { namespace }).flatMap(({ spec }) => (spec?.selector ? [spec.selector] : []));
  const namesakes = servers.filter(({ of }) => of.name === name);
  const withoutService = servers.filter(
    server => areRelated(server.of.name, name) && !selectors.some(other => selectsTemplate(other, server)),
  );
  const [meant, another] = namesakes.length > 0 ? namesakes : withoutService;
  if (!meant || another)
    return { fix: setSelector(service), look: command`kubectl get pods -n ${namespace} --show-labels` };
  const warning = `Sends the traffic to all Pods of ${formatRef(meant.of)}.`;
  return { fix: selectOnly(service, meant, templates), warning };
}

/** Gives a Deployment its labels back, because policies and budgets may select them too. A new version keeps its label. */
export function restoreLabels(service: Service, template: PodTemplate, templates: readonly PodTemplate[]): Repair {
  const lost = Object.entries(service.spec?.selector ?? {}).filter(([key, value]) => template.labels[key] !== value);
  const isNewVersion = lost.every(([key, value]) => /\d/.test(value) && /\d/.test(template.labels[key] ?? ''));
  if (isNewVersion) return { fix: selectOnly(service, template, templates) };
  return {
    fix: patch(template.of, { spec: { template: { metadata: { labels: Object.fromEntries(lost) } } } }),
    warning: 'Replaces the Pods.',
    advice: 'If the new labels are intended, change the selector of the Service instead.',
  };
}

export function withoutJob(service: Service, templates: readonly PodTemplate[]): Repair | undefined {
  const selected = templates.filter(template => selectsTemplate(service.spec?.selector ?? {}, template));
  const labelsOf = (isJob: boolean): readonly Labels[] =>
    selected.filter(({ of }) => (of.kind === 'Job') === isJob).map(({ labels }) => labels);
  return narrowSelector(service, labelsOf(false), labelsOf(true));
}
