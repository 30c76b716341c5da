import { DaemonSet, Deployment, Pod, type Service } from 'kubefault/resources';
import { command, formatLabels, isLive, kubeadmAddon, matches, type Reader, type Repair } from 'kubefault/sdk';

/** Scales the Deployment of cluster DNS up, or installs a lost Deployment again. */
export function repairOf(
  { metadata: { namespace = '', name }, spec }: Service,
  minReady: number,
  { list }: Pick<Reader<typeof Deployment | typeof DaemonSet | typeof Pod>, 'list'>,
): Repair | undefined {
  const { selector = {} } = spec ?? {};
  if (Object.keys(selector).length === 0) return undefined;
  const selected = [...list(Deployment, { namespace }), ...list(DaemonSet, { namespace })].filter(workload =>
    matches({ matchLabels: selector }, workload.spec?.template?.metadata?.labels),
  );
  const [only, ...others] = selected;
  // Installers run two Pods.
  if (only?.kind === 'Deployment' && others.length === 0 && (only.spec?.replicas ?? 1) < minReady)
    return { fix: command`kubectl scale ${only} --replicas=${Math.max(2, minReady)}` };
  const hasPods = list(Pod, { namespace, labels: { matchLabels: selector } }).some(isLive);
  const isLost =
    !only && !hasPods && `${namespace}/${name} ${formatLabels(selector)}` === 'kube-system/kube-dns k8s-app=kube-dns';
  const look = command`kubectl get deployments,pods -n ${namespace} -l ${formatLabels(selector)} -o wide`;
  return (isLost && kubeadmAddon({ list }, 'coredns')) || { look };
}
