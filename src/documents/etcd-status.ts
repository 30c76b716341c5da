import { Malformed } from '../resources/malformed.ts';
import type { Wire } from '../resources/wire.ts';
import { defineDocument } from './document.ts';
import type { Permission } from './permission.ts';

/** A static Pod of etcd, and the files with which a client may use etcd. The flags of etcd name them. */
export interface EtcdKey {
  readonly pod: string;
  readonly endpoint: string;
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
}

/** The state of one etcd member, as `etcdctl endpoint status` prints it. */
export type EtcdMemberStatus = Wire<{
  Endpoint: string;
  Status: { header: { revision: number }; dbSize: number; dbSizeInUse: number; dbSizeQuota: number; errors: string[] };
}>;

/** A member of an etcd cluster, as `etcdctl member list` prints it. A member that never started has no name. */
export type EtcdMember = Wire<{ name: string; peerURLs: string[]; isLearner: boolean }>;

/** The members that all documents of etcd share. The commands only read. */
const etcdctl = (command: readonly string[]) => ({
  capability: 'exec' as const,
  format: 'json' as const,
  permission: {
    group: '',
    resource: 'pods/exec',
    verb: 'get',
    secondVerb: 'create',
    onlyIn: 'kube-system',
  } satisfies Permission,
  budget: 10,
  name: ({ pod }: EtcdKey) => pod,
  exec: ({ pod, endpoint, ca, certificate, key }: EtcdKey) => ({
    namespace: 'kube-system',
    pod,
    container: 'etcd',
    command: [
      'etcdctl',
      `--endpoints=${endpoint}`,
      `--cacert=${ca}`,
      `--cert=${certificate}`,
      `--key=${key}`,
      ...command,
      '--write-out=json',
    ],
  }),
});

/** The state of all members of an etcd cluster that answer. https://etcd.io/docs/v3.6/op-guide/maintenance/ */
export const EtcdStatus = defineDocument<EtcdKey, readonly EtcdMemberStatus[]>()({
  id: 'etcd status',
  ...etcdctl(['endpoint', 'status', '--cluster']),
  decode: ({ json }) => listIn<EtcdMemberStatus>(json),
});

/** The list of members that etcd keeps. A member stays in the list until somebody removes the member. */
export const EtcdMembers = defineDocument<EtcdKey, readonly EtcdMember[]>()({
  id: 'etcd members',
  ...etcdctl(['member', 'list']),
  decode: ({ json }) => listIn<EtcdMember>((json as { readonly members?: unknown } | undefined)?.members),
});

function listIn<T>(json: unknown): readonly T[] {
  if (!Array.isArray(json) || json.length === 0) throw new Malformed('expected a list of etcd members');
  return json;
}
