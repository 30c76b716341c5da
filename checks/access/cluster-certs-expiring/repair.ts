import { inOrder, type Repair, renewCertificates, restartStaticPods } from 'kubefault/sdk';

/** The files that kubeadm renews, each with the static Pod that must restart. etcd and the API server reload the others. */
const readers: Readonly<Record<string, readonly string[]>> = {
  'admin.conf': [],
  'super-admin.conf': [],
  'controller-manager.conf': ['kube-controller-manager'],
  'scheduler.conf': ['kube-scheduler'],
  apiserver: [],
  'apiserver-etcd-client': ['kube-apiserver'],
  'apiserver-kubelet-client': ['kube-apiserver'],
  'front-proxy-client': ['kube-apiserver'],
  'etcd-healthcheck-client': [],
  'etcd-peer': ['etcd'],
  'etcd-server': ['etcd'],
};

/** The name that `kubeadm certs renew` has for a file. */
const nameOf = (file: string): string => file.replace(/^\/etc\/kubernetes\/(?:pki\/)?|\.crt$/g, '').replace('/', '-');

/** Renews a certificate. `due` are all files of the Node that expire soon: kubeadm usually issued them on one day. */
export function repairOf(node: string, file: string, due: readonly string[]): Repair | undefined {
  if (!Object.hasOwn(readers, nameOf(file))) return undefined;
  const names = new Set(due.map(nameOf).filter(name => Object.hasOwn(readers, name)));
  const renewed = names.size > 1 ? Object.keys(readers) : [nameOf(file)];
  const renew = renewCertificates(node, names.size > 1 ? 'all' : nameOf(file));
  const pods = [...new Set(renewed.flatMap(name => readers[name] ?? []))];
  const advice = renewed.includes('admin.conf') ? 'Copies of admin.conf keep the old certificate.' : undefined;
  if (pods.length === 0) return { fix: renew, advice };
  const warning = `Restarts ${pods.join(', ')} on this Node. Repair one Node at a time.`;
  return { fix: inOrder(renew, restartStaticPods(node, pods)), warning, advice };
}
