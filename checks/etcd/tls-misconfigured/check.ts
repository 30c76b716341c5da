import { Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, flagsOf, isReady } from 'kubefault/sdk';
import { tlsProblems } from './facts.ts';
import { addFile } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every etcd member requires TLS client certificates from other hosts',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#securing-etcd-clusters',
  subject: Pod,
  ignores: ['being-deleted'],
  messages: {
    plain: 'serves {who} without TLS at {url}',
    anyone: 'serves {who} at {url} without verifying client certificates: --{flag} is not set',
    incomplete: 'cannot serve {who} at {url}: --{flag} is not set',
    noCertificate: {
      text: 'is not Ready, and has no client certificate for etcd: --{flag} is not set',
      repair: 'Add --{flag} to /etc/kubernetes/manifests/kube-apiserver.yaml on the Node of the Pod.',
    },
  },
  repair: 'Correct --{flag} in /etc/kubernetes/manifests/etcd.yaml on the Node of the Pod.',
  causedBy: { 'control-plane/flag-file-not-mounted': 'same-pod' },

  examine(pod, { cannotTell, report, skip }) {
    const component = componentOf(pod);
    if (component !== 'etcd' && component !== 'kube-apiserver')
      return skip('is not a static Pod of etcd or of an API server');
    const flags = flagsOf(pod);
    if (!flags) return cannotTell('its command line is not known');
    if (component === 'etcd') {
      if (flags.has('config-file')) return skip('uses --config-file, and the API does not show that file');
      for (const { problem, url, ...data } of tlsProblems(flags))
        report(problem, { ...data, url: excerpt(url) }, { key: data.flag, repair: () => addFile(pod, data.flag) });
      return;
    }
    // An API server that is Ready shows that its etcd requires no certificate. Then the finding is on etcd.
    const isEncrypted = flags.get('etcd-servers')?.includes('https://') ?? false;
    const flag = ['etcd-certfile', 'etcd-keyfile'].find(name => !flags.has(name));
    if (isEncrypted && flag && !isReady(pod)) report('noCertificate', { flag }, { repair: () => addFile(pod, flag) });
  },
});
