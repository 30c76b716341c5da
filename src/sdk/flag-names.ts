import { misspelt } from '../text/nearest.ts';

const ofServers =
  'bind-address cert-dir client-ca-file feature-gates logging-format profiling requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers requestheader-username-headers secure-port tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file';
const ofLeaders = `${ofServers} authentication-kubeconfig authorization-kubeconfig kube-api-burst kube-api-qps kubeconfig leader-elect leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period`;

/**
 * The flags that installers write and that operators often add, by program.
 * https://kubernetes.io/docs/reference/command-line-tools-reference/
 * https://etcd.io/docs/v3.6/op-guide/configuration/
 */
const usualFlags: Readonly<Record<string, string>> = {
  kubelet:
    'anonymous-auth authorization-mode bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root client-ca-file cloud-provider cluster-dns cluster-domain config config-dir container-log-max-files container-log-max-size container-runtime-endpoint cpu-manager-policy eviction-hard eviction-soft fail-swap-on feature-gates hostname-override image-credential-provider-bin-dir image-credential-provider-config image-gc-high-threshold image-gc-low-threshold kube-reserved kubeconfig max-pods node-ip node-labels pod-manifest-path pod-max-pids protect-kernel-defaults provider-id read-only-port register-node register-with-taints resolv-conf root-dir rotate-certificates rotate-server-certificates runtime-cgroups system-reserved tls-cert-file tls-cipher-suites tls-private-key-file',
  'kube-apiserver': `${ofServers} admission-control-config-file advertise-address allow-privileged anonymous-auth api-audiences audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-path audit-policy-file authentication-config authorization-config authorization-mode disable-admission-plugins enable-admission-plugins enable-aggregator-routing enable-bootstrap-token-auth encryption-provider-config etcd-cafile etcd-certfile etcd-keyfile etcd-servers event-ttl kubelet-certificate-authority kubelet-client-certificate kubelet-client-key kubelet-preferred-address-types max-mutating-requests-inflight max-requests-inflight oidc-ca-file oidc-client-id oidc-groups-claim oidc-issuer-url oidc-username-claim proxy-client-cert-file proxy-client-key-file request-timeout runtime-config service-account-issuer service-account-key-file service-account-signing-key-file service-cluster-ip-range service-node-port-range`,
  'kube-controller-manager': `${ofLeaders} allocate-node-cidrs cloud-provider cluster-cidr cluster-name cluster-signing-cert-file cluster-signing-duration cluster-signing-key-file controllers node-cidr-mask-size node-monitor-grace-period node-monitor-period root-ca-file service-account-private-key-file service-cluster-ip-range terminated-pod-gc-threshold use-service-account-credentials`,
  'kube-scheduler': `${ofLeaders} config`,
  etcd: 'advertise-client-urls auto-compaction-mode auto-compaction-retention cert-file cipher-suites client-cert-auth data-dir election-timeout heartbeat-interval initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token key-file listen-client-urls listen-metrics-urls listen-peer-urls name peer-cert-file peer-client-cert-auth peer-key-file peer-trusted-ca-file quota-backend-bytes snapshot-count trusted-ca-file',
};

/** The flag that a log line calls unknown, without dashes. The first text is of pflag, the second of etcd. */
export const unknownFlagIn = (line: string): string | undefined =>
  /(?:unknown flag|flag provided but not defined): --?([\w.-]+)/.exec(line)?.[1];

/** The flag that a misspelt flag of the kubelet or of a control plane component stands for. Undefined: none is known. */
export const flagMeant = (program: string, flag: string): string | undefined =>
  misspelt(flag, usualFlags[program]?.split(' ') ?? []);
