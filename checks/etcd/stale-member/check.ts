import { type EtcdKey, EtcdMembers } from 'kubefault/documents';
import { Cluster, Node, Pod } from 'kubefault/resources';
import {
  canonicalHost,
  command,
  defineCheck,
  etcdctl,
  etcdKey,
  excerpt,
  parseEtcdUrl,
  type Repair,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every etcd member has a Node',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member',
  subject: Cluster,
  reads: [Node, Pod],
  documents: [EtcdMembers],
  messages: {
    stale: {
      text: 'has etcd member {member} at {address} without a Node; the member still counts for the quorum',
      repair: 'If its machine is gone for good, remove the member from etcd.',
    },
  },

  examine(_, { cannotTell, list, read, report, skip }) {
    const key = etcdKey({ list });
    if (!key) return skip('has no static Pod of etcd whose flags name its certificates');
    if (key === 'unknown') return cannotTell('no Pod of etcd is Ready, or its command line is not known');
    const nodes = list(Node);
    const known = new Set([
      ...nodes.map(({ metadata }) => metadata.name),
      ...nodes.flatMap(addressesOf).map(canonicalHost),
    ]);
    for (const { name = '', peerURLs = [] } of read(EtcdMembers, key)) {
      const addresses = peerURLs.map(url => parseEtcdUrl(url)?.host ?? excerpt(url));
      if (known.has(name) || addresses.some(address => known.has(address))) continue;
      const member = name === '' ? '(never started)' : excerpt(name);
      report(
        'stale',
        { member, address: addresses[0] ?? 'no address' },
        { key: peerURLs[0] ?? name, repair: () => removeMember(key, peerURLs[0]) },
      );
    }
  },
});

/** The command looks up the id of the member, because a number in JSON cannot hold its 64 bits. */
function removeMember(key: EtcdKey, peerUrl: string | undefined): Repair {
  const members = etcdctl(key, command`member list`);
  if (peerUrl === undefined) return { look: members };
  return {
    fix: etcdctl(key, command`member remove $( ${members} | grep -F ${`, ${peerUrl},`} | cut -d, -f1 )`),
    warning:
      'Run this only if the machine is gone for good, and no Node is joining. A removed member cannot return with its data.',
  };
}

const addressesOf = ({ status }: Node): readonly string[] =>
  (status?.addresses ?? []).flatMap(({ address }) => address ?? []);
