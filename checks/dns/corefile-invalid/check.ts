import { PodLog } from 'kubefault/documents';
import { ConfigMap, Pod, Service } from 'kubefault/resources';
import { defineCheck, findClusterDns, isReady, lastManaged, plural, prefetch, toRef } from 'kubefault/sdk';
import { hasPlugin, hiddenServices, logsOf, readsCorefile, verdictIn } from './facts.ts';
import { addKubernetes, correctWord, showCorefile, uncover } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every Corefile of cluster DNS is valid and resolves the names of Services',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/#coredns',
  subject: ConfigMap,
  ignores: ['being-deleted'],
  reads: [Pod, Service],
  documents: [PodLog],
  keeps: ['ConfigMap kube-system/coredns data.Corefile'],
  messages: {
    refused: 'is rejected by CoreDNS: {error}',
    refusedNoneReady: {
      escalates: 'refused',
      text: 'is rejected by CoreDNS, and no cluster DNS Pod is Ready: {error}',
      severity: 'critical',
    },
    noServices: {
      text: 'does not use the kubernetes plugin, so cluster DNS resolves no Service',
      severity: 'critical',
      repair: 'Add the kubernetes plugin with the cluster domain to the Corefile.',
    },
    hidesServices: {
      text: 'makes the {plugin} plugin return a DNS error for {services}, such as {service}',
      repair: 'Remove the {plugin} plugin from the Corefile, or add fallthrough for the names of Services.',
    },
  },
  repair: 'Correct the reported error in the Corefile. CoreDNS reloads within 3 minutes.',

  examine(configMap, { cannotTell, derive, list, older, read, report, settings, skip }) {
    const { namespace, name } = configMap.metadata;
    if (!Object.hasOwn(configMap.data ?? {}, 'Corefile')) return skip('has no Corefile');
    const dns = findClusterDns(settings, { derive, list });
    const pods = dns.live().filter(pod => pod.metadata.namespace === namespace && readsCorefile(pod, name));
    const [pod] = pods;
    if (!pod) return skip('is not mounted by a cluster DNS Pod');

    // Elsewhere, an operator writes the Corefile, and its text stays masked.
    const corefile =
      namespace === 'kube-system' && name === 'coredns' ? (configMap.data?.['Corefile'] ?? '') : undefined;
    if (corefile !== undefined) {
      const hasKubernetes = hasPlugin(corefile, 'kubernetes');
      if (hasKubernetes === false)
        return report('noServices', {}, { repair: () => addKubernetes(corefile, pod, settings.clusterDomain) });
      const hidden = hiddenServices(corefile, list(Service), settings.clusterDomain);
      const [first] = hidden?.services ?? [];
      if (hidden && first) {
        const service = `${first.metadata.namespace}/${first.metadata.name}`;
        const data = { plugin: hidden.plugin, services: plural(hidden.services.length, 'Service'), service };
        return report('hidesServices', data, {
          related: hidden.services.slice(0, 20).map(toRef),
          repair: () => uncover(corefile, pod, hidden, settings.clusterDomain),
        });
      }
      if (hasKubernetes === undefined) cannotTell('imports files that may or may not use the kubernetes plugin');
    }

    const written = lastManaged(configMap.metadata, 'data');
    const isAfterChange = (time = ''): boolean => Date.parse(time) >= Date.parse(written ?? '');
    const isLoaded = (pod: Pod): boolean => isReady(pod) && isAfterChange(pod.metadata.creationTimestamp);
    if (pods.some(isLoaded)) return;

    prefetch(
      read,
      PodLog,
      pods.flatMap(pod => logsOf(pod, name)),
    );
    const verdicts = pods.map(pod =>
      verdictIn(
        logsOf(pod, name).map(key => read(PodLog, key)),
        { older },
      ),
    );
    const refusal = verdicts.find(verdict => verdict?.error !== undefined);
    if (refusal?.error !== undefined) {
      const hasHealthyPeer = (): boolean => dns.ready().length > 0;
      return report(
        'refused',
        { error: refusal.error },
        {
          since: refusal.at,
          related: pods.map(toRef),
          hasHealthyPeer,
          repair: () => correctWord(corefile, pod, refusal.error) ?? { look: showCorefile(toRef(configMap)) },
        },
      );
    }
    if (verdicts.some(verdict => isAfterChange(verdict?.at))) return;
    // The kubelet updates the file within two minutes, and CoreDNS checks the file every 30 seconds.
    if (written !== undefined && !older(written, '3m'))
      return cannotTell('has just changed, and CoreDNS has not loaded it yet', { since: written, grace: '3m' });
    if (written !== undefined && !verdicts.includes(undefined)) return;
    if (!pods.some(isReady)) return cannotTell('no Pod is Ready, and no log reports whether CoreDNS has loaded it');
    skip('is used by Ready Pods, whose logs report neither an error nor the last change');
  },
});
