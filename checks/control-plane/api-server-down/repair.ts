import type { ControlPlaneMachine } from 'kubefault/documents';
import { changeFlags, localUrlOf, manifestPodOn, type Repair } from 'kubefault/sdk';

/** Lets the API server of a machine use the etcd member on the same machine. */
export function useOwnEtcd(machine: ControlPlaneMachine): Repair {
  const member = manifestPodOn(machine, 'etcd');
  const url = member && localUrlOf(member);
  const { file, pod } = machine['kube-apiserver']?.manifests?.find(manifest => manifest.pod) ?? {};
  if (!url || !file || !pod) return {};
  return changeFlags({ component: 'kube-apiserver', node: machine.node, file, pod }, { 'etcd-servers': url });
}
