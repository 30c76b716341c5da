import { EndpointSlice, Pod, Service } from 'kubefault/resources';
import {
  defineCheck,
  formatLabels,
  formatRef,
  isFinished,
  plural,
  podControllers,
  podTemplates,
  selectsTemplate,
  vacancyOf,
} from 'kubefault/sdk';
import { jobBesideServer, otherProgramOf, relabellingOf } from './facts.ts';
import { restoreLabels, selectIntended, selectOnly, withoutJob } from './repair.ts';

export default defineCheck({
  version: 4,
  title: 'Every Service with a selector matches the Pods of its own workload',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [Pod, EndpointSlice, ...podControllers],
  grace: '5m',
  since: { written: 'spec' },
  messages: {
    noMatch: {
      text: 'selector {selector} matches no workload and no Pod; its namespace has {pods}',
      repair:
        'Set the selector to the labels of the intended Pods. If their workload is gone, apply the workload again, or delete the Service.',
    },
    otherProgram: {
      text: 'selector {selector} matches the Pods of {found}, but not the Pods of {meant}, which no Service selects',
      confidence: 'suspected',
      repair: 'Set the selector to the labels of the Pods of {meant}.',
    },
    jobToo: {
      text: 'selector {selector} also matches the Pods of {job}, which serve none of its ports',
      severity: 'medium',
      repair: 'Give the Pods of {job} other labels, or add a label to the selector that only the right Pods have.',
    },
  },
  fields: ['spec.selector'],
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'dns/service-misdefined': 'same-object',
  },

  examine(service, { derive, list, report, skip }) {
    const { namespace = '', name } = service.metadata;
    const selector = service.spec?.selector ?? {};
    if (service.spec?.type === 'ExternalName') return skip('is an ExternalName');
    if (Object.keys(selector).length === 0) return skip('has no selector');
    const labels = { matchLabels: selector };
    const templates = derive(podTemplates).in(namespace);
    const path = ['spec', 'selector'];
    const other = otherProgramOf(service, templates, list(Service, { namespace }));
    if (other) {
      const { found, meant } = other;
      const data = { selector: formatLabels(selector), found: formatRef(found.of), meant: formatRef(meant.of) };
      return report('otherProgram', data, {
        path,
        related: [meant.of],
        repair: () => ({
          fix: selectOnly(service, meant, templates),
          warning: `The Pods of ${data.found} get no more traffic.`,
        }),
      });
    }
    const job = jobBesideServer(service, templates);
    if (job)
      return report(
        'jobToo',
        { selector: formatLabels(selector), job: formatRef(job) },
        { path, related: [job], repair: () => withoutJob(service, templates) },
      );
    if (list(Pod, { namespace, labels }).some(pod => !isFinished(pod))) return;
    if (templates.some(template => selectsTemplate(selector, template))) return;
    const slices = list(EndpointSlice, { namespace, labels: { matchLabels: { 'kubernetes.io/service-name': name } } });
    if (slices.some(slice => isForeign(slice))) return skip('has EndpointSlices of another controller');
    const vacancy = vacancyOf(service, { derive, list });
    if (vacancy) return skip(vacancy.reason);
    const pods = plural(list(Pod, { namespace }).length, 'Pod');
    const data = { selector: formatLabels(selector), pods };
    const relabelling = relabellingOf(service, templates, { list });
    if (!relabelling)
      return report('noMatch', data, { path, repair: reader => selectIntended(service, templates, reader) });
    const { template, since } = relabelling;
    // The Service had Pods, so it does not wait for the first apply of its workload.
    report('noMatch', data, {
      path,
      since,
      grace: 0,
      related: [template.of],
      fields: Object.keys(selector).map(key => `metadata.labels.${key}`),
      repair: () => restoreLabels(service, template, templates),
    });
  },

  evidence(service, { derive }) {
    const selector = Object.entries(service.spec?.selector ?? {});
    return derive(podTemplates)
      .in(service.metadata.namespace ?? '')
      .filter(({ labels }) => selector.some(([key, value]) => key in labels || Object.values(labels).includes(value)))
      .map(({ of, labels }) => `${formatRef(of)} creates Pods with ${formatLabels(labels)}`);
  },
});

const isForeign = ({ metadata }: EndpointSlice): boolean => {
  const manager = metadata.labels?.['endpointslice.kubernetes.io/managed-by'];
  return manager !== undefined && manager !== 'endpointslice-controller.k8s.io';
};
