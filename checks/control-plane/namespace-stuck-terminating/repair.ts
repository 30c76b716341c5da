import type { Namespace } from 'kubefault/resources';
import { command, condition, describe, json, type Repair } from 'kubefault/sdk';

/** Kubernetes removes these finalizers itself, after volumes and load balancers are released. */
const isOfKubernetes = (finalizer: string): boolean =>
  /^(?:[\w.-]+\.)?(?:kubernetes|k8s)\.io\/|^(?:foregroundDeletion|orphan)$/.test(finalizer);

/** Removes the finalizers of other controllers from the remaining objects. `resources`: the plurals of these objects. */
export function releaseObjects(namespace: Namespace, resources: readonly string[]): Repair {
  if (resources.length === 0) return { look: describe(namespace) };
  const objects = command`kubectl get ${resources.join(',')} -n ${namespace.metadata.name}`;
  const look = command`${objects} -o custom-columns=KIND:.kind,NAME:.metadata.name,FINALIZERS:.metadata.finalizers`;
  const remaining = condition(namespace, 'NamespaceFinalizersRemaining')?.message ?? '';
  const finalizers = [...remaining.matchAll(/(\S+) in \d+ resource instances/g)].map(([, name = '']) => name);
  // A Pod that is left can be the controller.
  if (finalizers.length === 0 || finalizers.some(isOfKubernetes) || resources.includes('pods')) return { look };
  return {
    look,
    fix: command`${objects} -o json | kubectl patch -f - --type=merge -p ${json({ metadata: { finalizers: null } })}`,
    warning: `Run this only if the controller of ${finalizers.join(', ')} is gone for good. The objects are deleted without its cleanup, so resources outside of the cluster can remain.`,
  };
}
