import type { LabelSelector } from '../resources/index.ts';
import type { Labels } from '../resources/resource.ts';
import type { Sheet } from './custom-resources/sheet.ts';

/** The change that `kubefault rehearse` is asked about. */
export interface PlannedChange {
  readonly action: 'drain' | 'loss' | 'upgrade';
  /** Names of Nodes. An upgrade without names and without a selector drains all Nodes. */
  readonly nodes?: readonly string[] | undefined;
  /** Selects further Nodes by their labels. */
  readonly selector?: LabelSelector | undefined;
  /** True: an empty copy of each Node is added first. False: no Node is added. Undefined: a running autoscaler adds Nodes. */
  readonly surge?: boolean | undefined;
  /** Only the workloads of these namespaces are reported. Undefined: all. */
  readonly namespaces?: readonly string[] | undefined;
}

/**
 * Facts about the cluster that many checks need and that no object contains. Users set these facts under `cluster:` in
 * the configuration.
 */
export interface Settings {
  /** The Kubernetes version of the next upgrade: `v1.35.0`. Undefined: no upgrade is planned. */
  readonly targetVersion?: string;
  /** The end of all DNS names in the cluster. */
  readonly clusterDomain: string;
  /** The location of cluster DNS: the namespace and the name of its Service, and the labels of its Pods. */
  readonly dns: { readonly namespace: string; readonly service: string; readonly labels: Labels };
  /** The schedulers that run in the cluster. Pods name a scheduler in `spec.schedulerName`. */
  readonly schedulers: readonly string[];
  /** Namespaces that belong to the cluster, not to its users. */
  readonly systemNamespaces: readonly string[];
  /** The sheets of the configuration and of plugins. */
  readonly customResources?: readonly Sheet[] | undefined;
  /** The change that `kubefault rehearse` asks about. Undefined in other runs. */
  readonly rehearsal?: PlannedChange | undefined;
}

/** The settings of a cluster that kubeadm installed. */
export const defaultSettings: Settings = {
  clusterDomain: 'cluster.local',
  dns: { namespace: 'kube-system', service: 'kube-dns', labels: { 'k8s-app': 'kube-dns' } },
  schedulers: ['default-scheduler'],
  systemNamespaces: ['kube-system', 'kube-public', 'kube-node-lease', 'local-path-storage'],
};
