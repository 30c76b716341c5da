import { kubernetesFacts } from './kubernetes-facts.ts';

/** Names that are separated by spaces, by minor version. */
type Rows = Readonly<Record<number, string>>;

/**
 * The generated facts begin with v1.30. Earlier rows are not complete, and a name may have been removed before its row.
 * https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/
 */
const earlierGates: Rows = {
  22: 'AttachVolumeLimit BlockVolume CSIBlockVolume CSIDriverRegistry EvenPodsSpread RotateKubeletClientCertificate TokenRequest TokenRequestProjection VolumePVCDataSource',
  23: 'BalanceAttachedNodeVolumes CRIContainerLogRotation CSINodeInfo ExternalPolicyForExternalIP LegacyNodeRoleBehavior NodeDisruptionExclusion RootCAConfigMap RunAsGroup SCTPSupport ServiceAppProtocol ServiceNodeExclusion ServiceTopology Sysctls VolumeSnapshotDataSource',
  24: 'BoundServiceAccountTokenVolume CronJobControllerV2 NamespaceDefaultLabelName NodeLease ServiceAccountIssuerDiscovery StartupProbe SupportNodePidsLimit SupportPodPidsLimit',
  25: 'CSIServiceAccountToken EndpointSlice EndpointSliceNodeName EndpointSliceProxying GenericEphemeralVolume HugePageStorageMediumSize IPv6DualStack ImmutableEphemeralVolumes IngressClassNamespacedParams RuntimeClass SetHostnameAsFQDN StorageObjectInUseProtection StreamingProxyRedirects TTLAfterFinished ValidateProxyRedirects VolumeSubpath VolumeSubpathEnvExpansion WarningHeaders WindowsEndpointSliceProxying',
  26: 'AllowInsecureBackendProxy CSIMigrationOpenStack CSIVolumeFSGroupPolicy CSRDuration ConfigurableFSGroupPolicy DefaultPodTopologySpread DynamicKubeletConfig IndexedJob NonPreemptingPriority PodAffinityNamespaceSelector PodDisruptionBudget PodOverhead PreferNominatedNode SelectorIndex ServiceLBNodePortControl ServiceLoadBalancerClass SuspendJob',
  27: 'CSIInlineVolume CSIMigration CSIMigrationAWS CSIMigrationAzureDisk ControllerManagerLeaderMigration DaemonSetUpdateSurge EphemeralContainers ExpandCSIVolumes ExpandInUsePersistentVolumes ExpandPersistentVolumes IdentifyPodOS LocalStorageCapacityIsolation NetworkPolicyEndPort StatefulSetMinReadySeconds',
  28: 'MixedProtocolLBService',
  29: 'JobTrackingWithFinalizers LegacyServiceAccountTokenNoAutoGeneration SeccompDefault TopologyManager',
};

/** From CHANGELOG-1.N.md of kubernetes/kubernetes. */
const earlierFlags: Readonly<Record<string, Rows>> = {
  'kube-apiserver': {
    24: 'address insecure-bind-address insecure-port port',
    25: 'service-account-api-audiences',
    27: 'master-service-namespace',
  },
  'kube-controller-manager': {
    24: 'address port',
    25: 'deleting-pods-burst deleting-pods-qps deployment-controller-sync-period experimental-cluster-signing-duration register-retry-count',
    27: 'enable-taint-manager pod-eviction-timeout',
  },
  'kube-scheduler': {
    23: 'policy-config-file policy-configmap policy-configmap-namespace use-legacy-policy-config',
    24: 'address port',
  },
  kubelet: {
    24: 'network-plugin cni-bin-dir cni-conf-dir cni-cache-dir',
    27: 'container-runtime master-service-namespace',
    // The flag still exists, but the kubelet refuses to start with it.
    32: 'runonce',
  },
};

/** https://kubernetes.io/docs/concepts/cluster-administration/system-logs/#klog */
const logFlags: Rows = {
  26: 'add-dir-header alsologtostderr log-backtrace-at log-dir log-file log-file-max-size logtostderr one-output skip-headers skip-log-headers stderrthreshold',
};

const byName = (...tables: readonly (Rows | undefined)[]): ReadonlyMap<string, number> =>
  new Map(
    tables
      .flatMap(rows => Object.entries(rows ?? {}))
      .flatMap(([minor, names]) => names.split(' ').map(name => [name, Number(minor)] as const)),
  );

/** The last minor version whose removals are known. */
export const lastKnownMinor: number = kubernetesFacts.lastMinor;

/** Removed feature gates, each with the first minor version without the gate. */
export const removedFeatureGates: ReadonlyMap<string, number> = byName(earlierGates, kubernetesFacts.gates);

/** Removed admission plugins, like `removedFeatureGates`. */
export const removedAdmissionPlugins = byName({ 25: 'PodSecurityPolicy' }, kubernetesFacts.admissionPlugins);

/** Kinds that are no longer served in a version of their API: `networking.k8s.io/v1beta1/ServiceCIDR`. */
export const removedApis = byName(kubernetesFacts.apis);

/** The removed flags of a component such as `kubelet`, like `removedFeatureGates`. */
export const removedFlagsOf = (component: keyof typeof kubernetesFacts.flags): ReadonlyMap<string, number> =>
  byName(earlierFlags[component], logFlags, kubernetesFacts.flags[component]);

const locks = byName(kubernetesFacts.lockedGates);

/** The first minor version that refuses this value of a feature gate, because the gate is locked to the other value. */
export const lockedSince = (gate: string, value: boolean): number | undefined => locks.get(`${gate}=${!value}`);
