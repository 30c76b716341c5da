import { defineDocument } from './document.ts';
import { kubeletRequest, type NodeKey } from './kubelet-request.ts';
import { type MetricValue, onlyMetrics } from './metrics.ts';

/** The metrics of a kubelet about its own certificate. https://kubernetes.io/docs/reference/instrumentation/metrics/ */
export const KubeletMetrics = defineDocument<NodeKey, readonly MetricValue[]>()({
  id: 'nodes/metrics',
  ...kubeletRequest('metrics'),
  ...onlyMetrics([/^kubelet_certificate_manager_client_ttl_seconds\b/]),
});

/**
 * The metrics of a kubelet about the CPU limits of containers. The counters begin with the start of a container.
 * https://github.com/google/cadvisor/blob/master/docs/storage/prometheus.md
 */
export const ContainerMetrics = defineDocument<NodeKey, readonly MetricValue[]>()({
  id: 'nodes/metrics/cadvisor',
  ...kubeletRequest('metrics/cadvisor'),
  // An answer has several megabytes.
  budget: 500,
  ...onlyMetrics([/^container_cpu_cfs_(?:throttled_)?periods_total\b/]),
});
