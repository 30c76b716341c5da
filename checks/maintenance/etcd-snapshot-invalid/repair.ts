import { Pod } from 'kubefault/resources';
import {
  command,
  componentOf,
  flagsOf,
  inOrder,
  isReady,
  kubeadmNode,
  onNode,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

/** Saves a new snapshot beside the broken file, and then renames the broken file. No file is overwritten. */
export function repairOf(node: string, file: string, { list }: Pick<Reader<typeof Pod>, 'list'>): Repair | undefined {
  const etcd = list(Pod, { namespace: 'kube-system', node }).find(pod => componentOf(pod) === 'etcd' && isReady(pod));
  const flags = etcd && kubeadmNode({ list }) !== undefined ? flagsOf(etcd) : undefined;
  const [data, ca, cert, key] = ['data-dir', 'trusted-ca-file', 'cert-file', 'key-file'].map(flag => flags?.get(flag));
  // Only this folder is both writable in the container and on the Node.
  const volume = etcd?.spec?.containers?.[0]?.volumeMounts?.find(({ mountPath }) => mountPath === data)?.name;
  const onHost = etcd?.spec?.volumes?.find(({ name }) => name === volume)?.hostPath?.path;
  if (!etcd || !data || !ca || !cert || !key || !onHost) return undefined;
  const etcdctl = command`etcdctl --endpoints=https://127.0.0.1:2379 --cacert=${ca} --cert=${cert} --key=${key}`;
  const save = command`kubectl --kubeconfig /etc/kubernetes/admin.conf exec ${etcd} -- ${etcdctl} snapshot save ${data}/new-snapshot.db`;
  const moveOut = command`mv --backup=numbered ${onHost}/new-snapshot.db ${file.replace(/\.db$/, '')}-new.db`;
  return {
    fix: inOrder(onNode(node, save), moveOut, command`mv --backup=numbered ${file} ${file}.broken`),
    warning: `The new snapshot has the state of today, and needs free space in ${onHost}.`,
  };
}
