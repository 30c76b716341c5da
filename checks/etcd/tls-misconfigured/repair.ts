import type { Pod } from 'kubefault/resources';
import { changeFlags, componentOf, flagsOf, kubeadmFile, manifestOf, type Repair } from 'kubefault/sdk';

/** Sets a missing flag to the file of kubeadm, if all other files for etcd are those of kubeadm. */
export function addFile(pod: Pod, flag: string): Repair {
  const component = componentOf(pod) ?? '';
  const file = kubeadmFile(component, flag);
  const others = [...(flagsOf(pod) ?? [])].filter(
    ([name]) => kubeadmFile(component, name) && (component === 'etcd' || name.startsWith('etcd-')),
  );
  if (!file || others.length === 0 || others.some(([name, path]) => path !== kubeadmFile(component, name))) return {};
  if (flag.endsWith('trusted-ca-file')) {
    const changes = { [flag]: file, [flag.replace('trusted-ca-file', 'client-cert-auth')]: 'true' };
    return changeFlags(manifestOf(pod), changes, 'Locks out programs without a certificate of this authority.');
  }
  // A certificate is useless without its key, and the check names only the first flag that is missing.
  const key = flag.replace('cert', 'key');
  return changeFlags(manifestOf(pod), { [flag]: file, [key]: kubeadmFile(component, key) ?? file });
}
