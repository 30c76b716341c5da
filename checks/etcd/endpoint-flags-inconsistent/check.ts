import { Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, flagsOf, isReady, isServed, overlap, urlsIn } from 'kubefault/sdk';
import { problemOf } from './facts.ts';

/** The flags for the addresses where etcd listens, and for the addresses that etcd tells others. */
const pairs = [
  { listen: 'listen-client-urls', tell: 'advertise-client-urls' },
  { listen: 'listen-peer-urls', tell: 'initial-advertise-peer-urls' },
] as const;

export default defineCheck({
  version: 1,
  title: 'Every etcd member has URLs that are valid and fit together',
  severity: 'high',
  profile: 'platform',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#multi-node-etcd-cluster',
  subject: Pod,
  ignores: ['being-deleted'],
  messages: {
    malformed: 'sets --{flag} to {url}, which {problem}',
    samePort: 'listens at {url} for clients and for other members',
    notServed: {
      text: 'tells others to use {url}, where it does not listen (--{flag})',
      severity: 'medium',
    },
    nameUnknown: 'is not Ready, and --initial-cluster does not have its name {name}',
  },
  repair: 'Correct the flag in /etc/kubernetes/manifests/etcd.yaml on the Node of the Pod.',

  examine(pod, { cannotTell, report, skip }) {
    if (componentOf(pod) !== 'etcd') return skip('is no static Pod of etcd');
    const flags = flagsOf(pod);
    if (!flags) return cannotTell('its command line is not known');
    if (flags.has('config-file')) return skip('a configuration file, which the API does not show, has its URLs');

    for (const flag of pairs.flatMap(({ listen, tell }) => [listen, tell]))
      for (const url of urlsIn(flags.get(flag))) {
        const problem = problemOf(flag, url);
        if (problem) report('malformed', { flag, url: excerpt(url), problem }, { key: `${flag} ${url}` });
      }
    const [forClients, forMembers] = pairs.map(({ listen }) => urlsIn(flags.get(listen)));
    const shared = forClients?.find(url => forMembers?.some(other => overlap(url, other)));
    if (shared) report('samePort', { url: excerpt(shared) });
    for (const { listen, tell } of pairs) {
      const listeners = urlsIn(flags.get(listen));
      const told = urlsIn(flags.get(tell));
      const areValid = !listeners.some(url => problemOf(listen, url)) && !told.some(url => problemOf(tell, url));
      const [first] = told;
      if (first && listeners.length > 0 && areValid && !told.some(url => isServed(url, listeners)))
        report('notServed', { url: excerpt(first), flag: tell }, { key: tell });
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
