import type { Pod } from '../resources/pod.ts';

/** A value for `fields`: everything in a Pod template that can make a program fail. */
export const fieldsOfProgram: readonly string[] = [
  'containers',
  'initContainers',
  'volumes',
  'resources',
  'securityContext',
  'serviceAccountName',
  'automountServiceAccountToken',
  'enableServiceLinks',
  'hostNetwork',
  'hostPID',
  'hostUsers',
  'hostAliases',
  'dnsPolicy',
  'dnsConfig',
  'runtimeClassName',
];

/** A value for `fields`: the settings that tell a container whom to call, and how. */
export const fieldsOfSettings: readonly string[] = [
  'container.command',
  'container.args',
  'container.env',
  'container.envFrom',
];

/** A value for `fields`: everything in a Pod template that decides which Nodes can run the Pod. */
export const fieldsOfPlacement: readonly string[] = [
  'nodeName',
  'nodeSelector',
  'affinity',
  'tolerations',
  'topologySpreadConstraints',
  'resources',
  'resourceClaims',
  'hostPort',
  'persistentVolumeClaim',
  'ephemeral',
  'priorityClassName',
  'runtimeClassName',
  'schedulerName',
  'schedulingGates',
];

/** A value for `fields`: what can keep this Pod from becoming Ready. Empty without a Pod. */
export function fieldsOfUnready(pod: Pod | undefined): readonly string[] {
  if (!pod) return [];
  return pod.spec?.nodeName ? [...fieldsOfProgram, 'imagePullSecrets', 'readinessGates'] : fieldsOfPlacement;
}
