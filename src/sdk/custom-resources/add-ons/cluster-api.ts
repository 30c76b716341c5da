import type { AddOn } from '../sheet.ts';

const common = {
  group: 'cluster.x-k8s.io',
  operator: ['capi-controller-manager'],
  normal: [
    'spec.paused=true',
    'Paused=True',
    'status.v1beta2.conditions.Paused=True',
    'metadata.annotations["cluster.x-k8s.io/paused"]=*',
  ],
};
const failed = ['status.failureMessage', 'status.phase=Failed', 'Ready=False and Ready.severity=Error'];
/** The versions up to v1beta1 have the condition Ready, and later versions have Available. Machines take long to start. */
const unavailable = ['Available=False for 30m', 'Ready=False for 30m'];
const healthy = ['Available=True', 'Ready=True'];
const repair =
  'Correct what the Machines and their infrastructure objects report. clusterctl describe cluster NAME shows them as a tree.';
const ofMachines = { ...common, degraded: [...failed, ...unavailable], healthy, repair };

export const clusterApi: AddOn = {
  name: 'Cluster API',
  reference: 'https://cluster-api.sigs.k8s.io/reference/api/crd-api-reference',
  sheets: [
    {
      ...common,
      kind: 'Cluster',
      down: [
        ...failed,
        'ControlPlaneAvailable=False and ControlPlaneInitialized=True for 5m',
        'ControlPlaneInitialized=False for 30m',
      ],
      // A Cluster that works is not Ready while its control plane is replaced, and not Available while it lacks workers.
      degraded: ['TopologyReconciled=False and TopologyReconciled.reason=*Failed', ...unavailable],
      healthy,
      repair,
    },
    { ...ofMachines, kind: 'MachineDeployment' },
    { ...ofMachines, kind: 'Machine', needs: ['Node status.nodeRef'] },
    // In v1beta2, a MachinePool has Ready only among its deprecated conditions.
    {
      ...ofMachines,
      kind: 'MachinePool',
      degraded: [...ofMachines.degraded, 'status.deprecated.v1beta1.conditions.Ready=False for 30m'],
      healthy: [...healthy, 'status.deprecated.v1beta1.conditions.Ready=True'],
    },
    {
      ...common,
      kind: 'MachineHealthCheck',
      degraded: ['RemediationAllowed=False', 'status.currentHealthy<status.expectedMachines for 30m'],
      healthy: ['RemediationAllowed=True'],
      repair:
        'Find out why the Machines are unhealthy before you delete one. If too many are unhealthy, none is replaced.',
    },
    {
      ...common,
      group: 'controlplane.cluster.x-k8s.io',
      kind: 'KubeadmControlPlane',
      down: ['status.failureMessage', 'Available=False and Initialized=True for 5m', 'Available=False for 30m'],
      degraded: [
        'EtcdClusterHealthy=False for 15m',
        'ControlPlaneComponentsHealthy=False for 15m',
        'Ready=False for 30m',
      ],
      healthy,
      operator: ['capi-kubeadm-control-plane-controller-manager'],
      repair,
    },
  ],
};
