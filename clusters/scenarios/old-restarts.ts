/** Options of scenarios that restart the control plane. The repaired cluster has to pass soon, so a restart only counts for 10 seconds. */
export const withoutOldRestarts: Readonly<Record<string, { readonly window: string }>> = {
  'control-plane/component-not-ready': { window: '10s' },
  'etcd/member-unhealthy': { window: '10s' },
  'workload/liveness-restarts': { window: '10s' },
};
