/** Everything that a check may import, beside the resources and documents. All functions here are pure. */
export { type AnyDocument, type Document, defineDocument } from '../documents/document.ts';
export { groupBy } from '../group-by.ts';
export { matches } from '../resources/matches.ts';
export { deploymentAbove, ownerOf } from '../resources/owner-of.ts';
export {
  defineResource,
  type LabelSelector,
  type Labels,
  type Links,
  type Ref,
  type Resource,
} from '../resources/resource.ts';
export { type ServiceNamer, servicesNamedBy } from '../resources/services-named-by.ts';
export { isTaintOfCondition, type Taint, type Toleration, tolerates } from '../resources/taints.ts';
export { formatRef, toRef } from '../resources/to-ref.ts';
export type { Where } from '../resources/where.ts';
export type { KubeObject, Wire } from '../resources/wire.ts';
export type { Relation } from '../results/cause.ts';
export type { Severity } from '../results/severity.ts';
export { type Duration, formatDuration, parseDuration } from '../text/duration.ts';
export { plural } from '../text/plural.ts';
export * from './add-on-repairs.ts';
export * from './addresses-told.ts';
export * from './applied.ts';
export * from './budgets-of-operators.ts';
export * from './candidates.ts';
export * from './capacity.ts';
export * from './check.ts';
export * from './claim-repairs.ts';
export * from './commands.ts';
export * from './container-repairs.ts';
export * from './control-plane.ts';
export * from './control-plane-machines.ts';
export * from './corefile.ts';
export * from './cron.ts';
export * from './custom-resources/index.ts';
export * from './define-check.ts';
export * from './define-plugin.ts';
export * from './device-plugins.ts';
export * from './disruption-budgets.ts';
export { type Distribution, distributionOf, isEksAutoMode } from './distributions.ts';
export * from './dns.ts';
export * from './etcd.ts';
export * from './etcd-repairs.ts';
export * from './failed-requests.ts';
export * from './flag-names.ts';
export * from './kube-proxy-config.ts';
export * from './kubeadm.ts';
export * from './kubeadm-files.ts';
export * from './kubelet-repairs.ts';
export * from './kubelet-settings.ts';
export * from './leaving-nodes.ts';
export * from './logs.ts';
export * from './manifest-repairs.ts';
export * from './network-agents.ts';
export * from './network-policies.ts';
export * from './network-tests.ts';
export * from './node-machines.ts';
export * from './nodes.ts';
export * from './parsing.ts';
export * from './placement-repairs.ts';
export * from './pod-creation.ts';
export * from './pod-fields.ts';
export { perTemplate, type TemplateContainer, type TemplateSpec } from './pod-templates.ts';
export * from './pods.ts';
export * from './probes.ts';
export * from './quantities.ts';
export * from './rbac.ts';
export * from './reader.ts';
export * from './reference-repairs.ts';
export * from './references.ts';
export * from './removals.ts';
export * from './repairs.ts';
export * from './restarts.ts';
export * from './scheduling.ts';
export * from './services.ts';
export * from './settings.ts';
export * from './silent-kubelet.ts';
export * from './standbys.ts';
export * from './storage.ts';
export * from './text.ts';
export * from './time.ts';
export * from './traffic-repairs.ts';
export * from './unresolved-hosts.ts';
export * from './usage.ts';
export * from './versions.ts';
export * from './webhooks.ts';
export * from './workloads.ts';
