import { type AddOn, sheetsFor } from '../sheet.ts';

const common = {
  group: 'cluster.x-k8s.io',
  operator: ['capi-controller-manager'],
  normal: ['spec.paused=true', 'Paused=True', 'metadata.annotations["cluster.x-k8s.io/paused"]=*'],
};
const failed = ['status.failureMessage', 'status.phase=Failed'];
/** The versions up to v1beta1 have the condition Ready, and later versions have Available. Machines take long to start. */
const unavailable = ['Available=False for 30m', 'Ready=False and Ready.severity=Error', 'Ready=False for 30m'];
const healthy = ['Available=True', 'Ready=True'];
const repair =
  'Correct what the Machines and their infrastructure objects report. clusterctl describe cluster shows them as a tree.';

export const clusterApi: AddOn = {
  name: 'Cluster API',
  reference: 'https://cluster-api.sigs.k8s.io/reference/api/crd-api-reference',
  sheets: [
    { ...common, kind: 'Cluster', down: [...failed, ...unavailable], healthy, repair },
    ...sheetsFor(['MachineDeployment', 'MachinePool'], {
      ...common,
      degraded: [...failed, ...unavailable],
      healthy,
      repair,
    }),
    { ...common, kind: 'Machine', degraded: [...failed, ...unavailable], healthy, repair },
    {
      ...common,
      kind: 'MachineHealthCheck',
      degraded: ['RemediationAllowed=False', 'status.currentHealthy<status.expectedMachines for 30m'],
      healthy: ['RemediationAllowed=True'],
      repair: 'Repair or delete the unhealthy Machines. If too many are unhealthy, none is replaced.',
    },
    {
      ...common,
      group: 'controlplane.cluster.x-k8s.io',
      kind: 'KubeadmControlPlane',
      down: ['status.failureMessage', 'Available=False for 30m'],
      degraded: ['EtcdClusterHealthy=False for 30m', 'Ready=False for 30m'],
      healthy,
      operator: ['capi-kubeadm-control-plane-controller-manager'],
      repair,
    },
  ],
};
