import { Pod, Service } from 'kubefault/resources';
import {
  clusterDns,
  defineCheck,
  formatRef,
  isDnsService,
  kubeadmAddon,
  matches,
  plural,
  type Repair,
  toRef,
  workloadOf,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'A cluster DNS Service exists',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#is-dns-service-up',
  subject: Service,
  expects: [{ kind: 'Service', namespace: 'kube-system', name: 'kube-dns' }],
  reads: [Pod],
  messages: { noService: 'does not exist, so no DNS query reaches {pods} of cluster DNS' },
  repair: 'Create the Service again, with clusterIP set to the clusterDNS of the kubelets.',

  examine(service, { derive, list, report, settings, skip }) {
    if (service)
      return isDnsService(service, settings, { derive }) ? undefined : skip('is not the cluster DNS Service');
    const services = list(Service);
    if (services.some(other => isDnsService(other, settings, { derive }))) return skip('has another name here');
    const pods = clusterDns(settings, { list }).live();
    if (pods.length === 0) return skip('is not needed, because no cluster DNS Pod exists');
    const targetsDns = ({ metadata, spec }: Service): boolean =>
      metadata.namespace === settings.dns.namespace &&
      Object.keys(spec?.selector ?? {}).length > 0 &&
      pods.some(pod => matches({ matchLabels: spec?.selector ?? {} }, pod.metadata.labels));
    if (services.some(targetsDns)) return skip('has another name here');
    // A chart of CoreDNS can run on a cluster of kubeadm too.
    const isOfKubeadm = (pod: Pod): boolean =>
      formatRef(workloadOf(pod)) === 'Deployment kube-system/coredns' &&
      !pod.metadata.labels?.['app.kubernetes.io/instance'];
    const repair = (): Repair | undefined => (pods.every(isOfKubeadm) ? kubeadmAddon({ list }, 'coredns') : undefined);
    report('noService', { pods: `the ${plural(pods.length, 'Pod')}` }, { related: pods.map(toRef), repair });
  },
});
