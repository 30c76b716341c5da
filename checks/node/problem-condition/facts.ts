/**
 * Condition types from the default configurations of node-problem-detector. True means a problem.
 * https://kubernetes.io/docs/tasks/debug/debug-cluster/monitor-node-health/
 */
export const knownProblems: readonly string[] = [
  'KernelDeadlock',
  'ReadonlyFilesystem',
  'XfsShutdown',
  'CperHardwareErrorFatal',
  'FrequentKubeletRestart',
  'FrequentDockerRestart',
  'FrequentContainerdRestart',
  'FrequentUnregisterNetDevice',
  'CorruptDockerOverlay2',
  'KubeletUnhealthy',
  'KubeProxyUnhealthy',
  'DiskBadBlock',
  'NTPProblem',
  // Kubelets before v1.13, and controllers that took over the name.
  'OutOfDisk',
];

const severe = [
  'KernelDeadlock',
  'ReadonlyFilesystem',
  'XfsShutdown',
  'CperHardwareErrorFatal',
  'CorruptDockerOverlay2',
  'DiskBadBlock',
  'KubeletUnhealthy',
  'KubeProxyUnhealthy',
  'OutOfDisk',
];

/** Does this problem stop the Node from working? */
export const isSevere = (type: string): boolean => severe.includes(type);

/** The kubelet's own conditions, and conditions that other checks examine. `EtcdIsVoter` (k3s, RKE2) should be True. */
export const handledElsewhere: readonly string[] = [
  'Ready',
  'MemoryPressure',
  'DiskPressure',
  'PIDPressure',
  'NetworkUnavailable',
  'ContainerRuntimeUnhealthy',
  'EtcdIsVoter',
];

/** Reasons of events about temporary problems that the detector reports. Such a problem can become permanent. */
export const problemEvents: readonly string[] = [
  'TaskHung',
  'KernelOops',
  'Ext4Error',
  'IOError',
  'UnregisterNetDevice',
  'ConntrackFull',
  'NTPIsDown',
];

/**
 * Does the type of a condition describe a healthy state? If so, False is the problem. Amazon's node monitoring agent
 * uses such names: `NetworkingReady`.
 */
export const meansHealthy = (type: string): boolean => /(?<!Not)Ready$|(?<!Un)Available$|Healthy$/.test(type);
