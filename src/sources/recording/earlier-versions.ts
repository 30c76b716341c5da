import { IngressClass } from '../../resources/ingress-class.ts';
import type { Gap } from '../../results/gap.ts';
import { isLater } from '../../version.ts';
import type { Manifest } from './kubefault-recording.ts';

/** The resources and documents that each version of kubefault added. Version 0.1.0 could record all others. */
export const addedEvidence: Readonly<Record<string, readonly string[]>> = {
  '0.1.1': [
    'apiextensions.k8s.io/v1/CustomResourceDefinition',
    'argoproj.io/v1alpha1/Application',
    'cert-manager.io/v1/Certificate',
    'certificate',
    'earlier v1/Pod',
    'etcd members',
    'etcd status',
    'gateway.networking.k8s.io/v1/GRPCRoute',
    'gateway.networking.k8s.io/v1/Gateway',
    'gateway.networking.k8s.io/v1/HTTPRoute',
    'helm.toolkit.fluxcd.io/v2/HelmRelease',
    'kustomize.toolkit.fluxcd.io/v1/Kustomization',
    'metrics',
    'metrics.k8s.io/v1/NodeMetrics',
    'networking.k8s.io/v1/IngressClass',
    'networking.k8s.io/v1/NetworkPolicy',
    'node/etcd-snapshots',
    'node/settings',
    'nodes/healthz',
    'nodes/kube-proxy livez',
    'nodes/metrics',
    'nodes/metrics/cadvisor',
    'nodes/stats',
    'pods/log sample',
    'probe/connection',
    'probe/isolated-pod',
    'probe/lookup',
    'probe/places',
    'v1/LimitRange',
    'v1/Secret',
  ],
  '0.2.0': [
    '*/*/AddOnResource',
    '*/*/CustomResource',
    'control-plane/machines',
    'node.k8s.io/v1/RuntimeClass',
    'scheduling.k8s.io/v1/PriorityClass',
  ],
};

/** Version 0.1.1 called itself 0.1.0. Only its recordings have the list of IngressClasses. */
const versionOf = ({ version, resources }: Manifest): string =>
  version === '0.1.0' && resources.some(({ id }) => id === IngressClass.id) ? '0.1.1' : version;

/**
 * Is this evidence missing only because an earlier version made the recording? That version did not know the resource or
 * document. Or that version lacked the check, and so did not read what the check asks for.
 */
export function isTooOldFor(manifest: Manifest, { of, key, reason }: Gap, versionOfCheck = '0.1.0'): boolean {
  if (reason !== 'not-recorded' && reason !== 'masked' && reason !== 'dropped') return false;
  const wasGapThen =
    manifest.resources.some(({ id, gap }) => id === of && gap) ||
    manifest.documents.some(({ document, name, gap }) => document === of && name === (key ?? '') && gap);
  const [versionOfEvidence = '0.1.0'] = Object.entries(addedEvidence).find(([, ids]) => ids.includes(of)) ?? [];
  return !wasGapThen && [versionOfCheck, versionOfEvidence].some(added => isLater(added, versionOf(manifest)));
}
