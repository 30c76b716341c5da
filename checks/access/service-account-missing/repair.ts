import { ClusterRoleBinding, RoleBinding, ServiceAccount } from 'kubefault/resources';
import {
  changePods,
  command,
  formatRef,
  ifSeen,
  isBoundTo,
  misspelt,
  type PodController,
  type Reader,
  type Repair,
  serviceAccountIdentity,
  toRef,
} from 'kubefault/sdk';

/** Corrects a misspelt name. A new ServiceAccount would have no permissions, unless a binding names it already. */
export function repairOf(
  workload: PodController,
  name: string,
  { list }: Pick<Reader<typeof ServiceAccount | typeof RoleBinding | typeof ClusterRoleBinding>, 'list'>,
): Repair | undefined {
  const { namespace = '' } = workload.metadata;
  const similar = misspelt(
    name,
    list(ServiceAccount, { namespace }).map(({ metadata }) => metadata.name),
  );
  const identity = { ...serviceAccountIdentity(namespace, name), groups: [] };
  const isNamed = (binding: RoleBinding | ClusterRoleBinding): boolean => isBoundTo(binding, identity);
  const binding =
    list(RoleBinding, { namespace }).find(isNamed) ?? ifSeen(() => list(ClusterRoleBinding).find(isNamed));
  if (binding)
    return {
      fix: command`kubectl create serviceaccount ${name} -n ${namespace}`,
      warning: 'The new ServiceAccount has no imagePullSecrets, and no annotations for an identity in a cloud.',
      advice: `${formatRef(toRef(binding))} names this ServiceAccount. The controller tries again within 17 minutes.`,
    };
  if (similar === undefined) return undefined;
  const change = changePods(workload, { serviceAccountName: similar, serviceAccount: similar });
  return { ...change, advice: `ServiceAccount ${similar} exists.` };
}
