import { Cluster, Pod } from '../resources/index.ts';
import { isLive } from './pods.ts';
import type { Reader } from './reader.ts';

/** A Kubernetes version without the suffix of a vendor. The major version is always 1. */
export interface Version {
  readonly minor: number;
  readonly patch: number;
}

/**
 * Parses a version such as `v1.34.3`, `v1.29.4-eks-1234`, `v1.31.2+k3s1` or `v1.33.0-rc.1`. Undefined for any other
 * text.
 */
export function parseVersion(text: string | undefined): Version | undefined {
  const { minor, patch } = numbersOf(text);
  return minor === undefined || patch === undefined ? undefined : { minor, patch };
}

function numbersOf(version = ''): { readonly [Part in keyof Version]: number | undefined } {
  const [, minor, patch] = /^v?1\.(\d+)(?:\.(\d+)(?:[-+_].*)?|[^/]*)$/.exec(version) ?? [];
  return { minor: minor ? Number(minor) : undefined, patch: patch ? Number(patch) : undefined };
}

const tagOf = (image: string): string | undefined => /:([^:/@]+)(?:@.*)?$/.exec(image)?.[1];

/**
 * The version in the tag of an image: `registry.k8s.io/kube-proxy:v1.34.3@sha256:...`. Undefined: the tag is missing or
 * is not a version.
 */
export const versionOfImage = (image = ''): Version | undefined => parseVersion(tagOf(image));

/** How many minor versions `a` is ahead of `b`: 2 for v1.34 and v1.32. Negative if `a` is behind. */
export const minorSkew = (a: Version, b: Version): number => a.minor - b.minor;

/** Formats a version as `v1.34.3`, or as `v1.34` if `isWhole` is false. */
export const formatVersion = ({ minor, patch }: Version, isWhole = true): string =>
  `v1.${minor}${isWhole ? `.${patch}` : ''}`;

/** A Pod of a control plane component, and the version in the tag of its image. Undefined: the tag is not a version. */
export interface Component {
  readonly name: string;
  readonly pod: Pod;
  readonly version: Version | undefined;
}

/**
 * The live Pods of some control plane components, found by the labels that kubeadm sets. The version is undefined if
 * the image has a digest only, or a tag of its own.
 */
export const componentsOf = (
  names: readonly string[],
  { list }: Pick<Reader<typeof Pod>, 'list'>,
): readonly Component[] =>
  names.flatMap(name =>
    list(Pod, { namespace: 'kube-system', labels: { matchLabels: { component: name } } })
      .filter(isLive)
      .map(pod => {
        const image = pod.spec?.containers?.find(container => container.name === name)?.image;
        return { name, pod, version: versionOfImage(image) };
      }),
  );

/**
 * A fact for `derive`: the versions of the oldest and the newest API server. The API server that answers the run gives
 * its own version. The images of the Pods give the versions of the other API servers. A managed control plane shows no
 * Pods. Undefined if the version of a visible API server is unknown.
 */
export function apiServers(
  reader: Reader<typeof Cluster | typeof Pod>,
): { readonly lowest: Version; readonly highest: Version } | undefined {
  const answering = parseVersion(reader.list(Cluster)[0]?.version);
  const pods = componentsOf(['kube-apiserver'], reader);
  // A single Pod is the API server that answered, so its version is known.
  if (!answering || (pods.length > 1 && pods.some(({ version }) => !version))) return undefined;
  const ascending = [answering, ...pods.flatMap(({ version }) => version ?? [])].toSorted(
    (a, b) => a.minor - b.minor || a.patch - b.patch,
  );
  return { lowest: ascending[0] ?? answering, highest: ascending.at(-1) ?? answering };
}

/**
 * The minor version in a Kubernetes version or in the tag of an image. It is 34 for `v1.34.3`, `v1.34.3+k3s1` and
 * `registry.k8s.io/kube-proxy:v1.34.3@sha256:...`. Undefined: the text has no such version, but another tag or only a
 * digest.
 */
export const minorVersion = (text = ''): number | undefined => numbersOf(tagOf(text) ?? text).minor;

/**
 * Removed feature gates, by a minor version that no longer has them.
 * https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/
 */
const removedGatesByVersion: Readonly<Record<number, string>> = {
  22: 'AttachVolumeLimit BlockVolume CSIBlockVolume CSIDriverRegistry EvenPodsSpread RotateKubeletClientCertificate TokenRequest TokenRequestProjection VolumePVCDataSource',
  23: 'BalanceAttachedNodeVolumes CRIContainerLogRotation CSINodeInfo ExternalPolicyForExternalIP LegacyNodeRoleBehavior NodeDisruptionExclusion RootCAConfigMap RunAsGroup SCTPSupport ServiceAppProtocol ServiceNodeExclusion ServiceTopology Sysctls VolumeSnapshotDataSource',
  24: 'BoundServiceAccountTokenVolume CronJobControllerV2 NamespaceDefaultLabelName NodeLease ServiceAccountIssuerDiscovery StartupProbe SupportNodePidsLimit SupportPodPidsLimit',
  25: 'CSIServiceAccountToken EndpointSlice EndpointSliceNodeName EndpointSliceProxying GenericEphemeralVolume HugePageStorageMediumSize IPv6DualStack ImmutableEphemeralVolumes IngressClassNamespacedParams RuntimeClass SetHostnameAsFQDN StorageObjectInUseProtection StreamingProxyRedirects TTLAfterFinished ValidateProxyRedirects VolumeSubpath VolumeSubpathEnvExpansion WarningHeaders WindowsEndpointSliceProxying',
  26: 'AllowInsecureBackendProxy CSIMigrationOpenStack CSIVolumeFSGroupPolicy CSRDuration ConfigurableFSGroupPolicy DefaultPodTopologySpread DynamicKubeletConfig IndexedJob NonPreemptingPriority PodAffinityNamespaceSelector PodDisruptionBudget PodOverhead PreferNominatedNode SelectorIndex ServiceLBNodePortControl ServiceLoadBalancerClass SuspendJob',
  27: 'CSIInlineVolume CSIMigration CSIMigrationAWS CSIMigrationAzureDisk ControllerManagerLeaderMigration DaemonSetUpdateSurge EphemeralContainers ExpandCSIVolumes ExpandInUsePersistentVolumes ExpandPersistentVolumes IdentifyPodOS LocalStorageCapacityIsolation NetworkPolicyEndPort StatefulSetMinReadySeconds',
  28: 'MixedProtocolLBService',
  29: 'JobTrackingWithFinalizers LegacyServiceAccountTokenNoAutoGeneration SeccompDefault TopologyManager',
  31: 'APIPriorityAndFairness CSIMigrationRBD CustomResourceValidationExpressions ReadWriteOncePod',
  32: 'CloudDualStackNodeIPs HPAContainerMetrics KMSv2 MinDomainsInPodTopologySpread NewVolumeManagerReconstruction PodHostIPs ServerSideApply ServerSideFieldValidation ValidatingAdmissionPolicy',
  33: 'APIListChunking AdmissionWebhookMatchConditions AppArmor CPUManager DisableCloudProviders JobPodFailurePolicy',
  34: 'DevicePluginCDIDevices PodDisruptionConditions',
  35: 'AllowServiceLBStatusOnNonLB ComponentSLIs',
  36: 'AggregatedDiscoveryEndpoint CSIMigrationPortworx CronJobsScheduledAnnotation HonorPVReclaimPolicy LoadBalancerIPMode MemoryManager StatefulSetAutoDeletePVC StatefulSetStartOrdinal StructuredAuthorizationConfiguration TopologyAwareHints WatchBookmark',
};

/** Removed feature gates, each with a minor version that certainly no longer has the gate. The list is not complete. */
export const removedFeatureGates: ReadonlyMap<string, number> = new Map(
  Object.entries(removedGatesByVersion).flatMap(([version, names]) =>
    names.split(' ').map(name => [name, Number(version)] as const),
  ),
);
