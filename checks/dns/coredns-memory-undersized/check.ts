import { DaemonSet, Deployment, Pod, Service } from 'kubefault/resources';
import { defineCheck, findClusterDns, parseQuantity, plural, setResource } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every CoreDNS memory limit is high enough for the number of Pods and Services',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-horizontal-autoscaling/',
  subject: [Deployment, DaemonSet],
  ignores: ['being-deleted'],
  reads: [Pod, Service],
  options: {
    baseMb: { description: 'MB that CoreDNS uses in an empty cluster', type: 'integer', minimum: 1, default: 54 },
    objectsPerMb: {
      description: 'Pods and Services per additional MB. With the autopath plugin, set 250',
      type: 'integer',
      minimum: 1,
      default: 1000,
    },
    headroom: { description: 'Safety factor for the estimate', type: 'number', minimum: 1, default: 1.2 },
  },
  fields: ['limits.memory'],
  messages: {
    undersized: 'container {container} has memory limit {limit}, but {pods} and {services} need about {wanted}',
  },
  repair: 'Raise the memory limit of container {container} above {wanted}.',

  examine(workload, { cannotTell, derive, list, options, report, settings, skip }) {
    const containers = workload.spec?.template?.spec?.containers ?? [];
    if (containers.length === 0) return cannotTell('has no container');
    const container = containers.find(({ image = '' }) => /coredns[^/]*$/.test(image));
    if (!container) return skip('does not run CoreDNS');
    const dns = findClusterDns(settings, { derive, list });
    const { labels } = workload.spec?.template?.metadata ?? {};
    const pod = { kind: 'Pod', apiVersion: 'v1', metadata: { ...workload.metadata, labels } } as const;
    if (!dns.includes(pod)) return skip('does not run cluster DNS');
    const limit = container.resources?.limits?.['memory'];
    if (limit === undefined) return skip('sets no memory limit for CoreDNS');
    const amount = parseQuantity(limit);
    if (amount === undefined) return cannotTell('has a memory limit that is not a valid quantity');

    const [pods, services] = [list(Pod).length, list(Service).length];
    const megabytes = Math.ceil(options.headroom * (options.baseMb + (pods + services) / options.objectsPerMb));
    const wanted = parseQuantity(`${megabytes}M`) ?? 0n;
    if (amount >= wanted) return;
    const data = { pods: plural(pods, 'Pod'), services: plural(services, 'Service'), wanted: `${megabytes}M` };
    // kubeadm and most other installers set 170Mi. A large cluster gets room to grow.
    const roomy = Math.max(170, Math.ceil(1.25 * megabytes));
    report(
      'undersized',
      { container: container.name ?? '', limit, ...data },
      { repair: () => setResource(workload, container.name ?? '', 'memory', { limit: `${roomy}Mi` }) },
    );
  },
});
