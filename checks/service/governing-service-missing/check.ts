import { Pod, Service, StatefulSet } from 'kubefault/resources';
import {
  command,
  defineCheck,
  describe,
  formatLabels,
  inOrder,
  isLive,
  selectedPods,
  selectsTemplate,
  setSelector,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every StatefulSet whose Pods need DNS names has its headless Service',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id',
  subject: StatefulSet,
  ignores: ['being-deleted'],
  reads: [Service],
  enriches: [Pod],
  grace: '1m',
  since: { written: 'spec' },
  messages: {
    missing: {
      text: 'has serviceName {service}, but this Service does not exist, so {host} does not resolve',
      repair: 'Create the headless Service {service} with the selector {labels}.',
    },
    notHeadless: {
      text: 'has serviceName {service}, but this Service is not headless, so {host} resolves only with CoreDNS',
      severity: 'low',
      repair:
        'Create Service {service} again with clusterIP: None, or give the StatefulSet a headless Service of its own.',
    },
    selectsOthers: {
      text: 'has serviceName {service}, but this Service does not select its Pods, so {host} does not resolve',
      repair:
        'Give Service {service} the selector {labels}. If other Pods need the Service, give the StatefulSet a Service of its own.',
    },
  },

  examine(statefulSet, { get, report, skip }) {
    const { name, namespace } = statefulSet.metadata;
    const { replicas = 1, serviceName, template } = statefulSet.spec ?? {};
    if (!serviceName) return skip('has no serviceName');
    const host = `${name}-${statefulSet.spec?.ordinals?.start ?? 0}.${serviceName}`;
    // Many charts refer to a Service that does not exist. A single Pod without peers needs no DNS name.
    const texts = (template?.spec?.containers ?? []).flatMap(({ args = [], command = [] }) => [...command, ...args]);
    if (replicas < 2 && !texts.some(text => text.includes(`.${serviceName}`)))
      return skip('has at most one Pod, which refers to no peer');

    const labels = template?.metadata?.labels ?? {};
    const data = { service: serviceName, host, labels: formatLabels(labels) };
    const ref = { kind: 'Service', namespace, name: serviceName };
    const at = { related: [ref] };
    const select = setSelector(ref, statefulSet.spec?.selector?.matchLabels ?? labels);
    const service = get(Service, { namespace, name: serviceName });
    if (!service) {
      const create = command`kubectl create service clusterip ${serviceName} --clusterip=None -n ${namespace ?? ''}`;
      return report('missing', data, { ...at, repair: () => ({ fix: inOrder(create, select) }) });
    }
    const { clusterIP, selector = {} } = service.spec ?? {};
    if (!selectsTemplate(selector, { of: toRef(statefulSet), labels }))
      return report('selectsOthers', data, {
        ...at,
        fields: ['spec.selector'],
        // Another selector would take the traffic away from the Pods that the Service has now.
        repair: reader => (selectedPods(service, reader).some(isLive) ? { look: describe(service) } : { fix: select }),
      });
    if (clusterIP !== 'None') return report('notHeadless', data, at);
    if (Object.keys(selector).length === 0) skip('has a Service without a selector');
  },
});
