import { Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, flagsOf, isReady, isServed, overlap, urlsIn } from 'kubefault/sdk';
import { problemOf } from './facts.ts';
import { addSlashes } from './repair.ts';

/** The flags for the URLs that etcd listens on, and for the URLs that etcd advertises. */
const pairs = [
  { listen: 'listen-client-urls', advertise: 'advertise-client-urls' },
  { listen: 'listen-peer-urls', advertise: 'initial-advertise-peer-urls' },
] as const;

export default defineCheck({
  version: 2,
  title: 'Every etcd member has valid and consistent listen and advertise URLs',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#multi-node-etcd-cluster',
  subject: Pod,
  ignores: ['being-deleted'],
  messages: {
    malformed: 'sets --{flag} to {url}, which {problem}',
    samePort: 'listens on {url} for both clients and peers',
    notServed: {
      text: 'advertises {url} (--{flag}), but does not listen there',
      severity: 'medium',
    },
    nameUnknown: 'is not Ready, and --initial-cluster does not contain its name {name}',
  },
  repair: 'Correct the flag in /etc/kubernetes/manifests/etcd.yaml on the Node of the Pod.',

  examine(pod, { cannotTell, report, skip }) {
    if (componentOf(pod) !== 'etcd') return skip('is not a static Pod of etcd');
    const flags = flagsOf(pod);
    if (!flags) return cannotTell('its command line is not known');
    if (flags.has('config-file')) return skip('uses --config-file, and the API does not show that file');

    for (const flag of pairs.flatMap(({ listen, advertise }) => [listen, advertise]))
      for (const url of urlsIn(flags.get(flag))) {
        const problem = problemOf(flag, url);
        if (problem)
          report(
            'malformed',
            { flag, url: excerpt(url), problem },
            { key: `${flag} ${url}`, repair: () => addSlashes(pod, flag) },
          );
      }
    const [forClients, forPeers] = pairs.map(({ listen }) => urlsIn(flags.get(listen)));
    const shared = forClients?.find(url => forPeers?.some(other => overlap(url, other)));
    if (shared) report('samePort', { url: excerpt(shared) });
    for (const { listen, advertise } of pairs) {
      const listeners = urlsIn(flags.get(listen));
      const urls = urlsIn(flags.get(advertise));
      const areValid = !listeners.some(url => problemOf(listen, url)) && !urls.some(url => problemOf(advertise, url));
      const [first] = urls;
      if (first && listeners.length > 0 && areValid && !urls.some(url => isServed(url, listeners)))
        report('notServed', { url: excerpt(first), flag: advertise }, { key: advertise });
    }
    // etcd reads this flag only before it has data.
    const members = flags.get('initial-cluster')?.split(',') ?? [];
    const name = flags.get('name');
    const isKnown = !name || members.length === 0 || members.some(member => member.startsWith(`${name}=`));
    if (!isKnown && !isReady(pod)) report('nameUnknown', { name: excerpt(name) });
  },

  evidence: pod =>
    [...(flagsOf(pod) ?? [])].flatMap(([flag, value]) => (flag.endsWith('-urls') ? `--${flag}=${value}` : [])),
});
