import { EventsOf } from 'kubefault/documents';
import { Service } from 'kubefault/resources';
import { appliedSpecOf, defineCheck, describe, excerpt, formatEvent, patch, type Repair, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Service of type LoadBalancer has an external IP address or hostname',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer',
  subject: Service,
  ignores: ['being-deleted'],
  enriches: [EventsOf],
  grace: '10m',
  since: { written: 'spec' },
  options: {
    unmanagedClasses: {
      description: 'Values of loadBalancerClass that intentionally have no controller in this cluster',
      type: 'array',
      items: { type: 'string' },
      default: [] as readonly string[],
    },
  },
  messages: {
    pending: 'has no load balancer address: EXTERNAL-IP is <pending>',
    refused: {
      text: 'has no load balancer address, and its controller reports {condition}: {reason}',
      repair: 'Correct what the controller reports: in the Service, or in the address pools of the controller.',
    },
  },
  repair:
    'If the Service has no events, no load balancer controller runs. Install a controller, or use a NodePort or an Ingress.',
  fields: ['spec.type', 'loadBalancerClass', 'loadBalancerIP'],
  causedBy: { 'control-plane/cloud-controller-manager-missing': 'cluster-wide' },

  examine(service, { options, report, skip }) {
    const { spec, status } = service;
    if (spec?.type !== 'LoadBalancer') return skip('is not a LoadBalancer');
    if (options.unmanagedClasses.includes(spec.loadBalancerClass ?? '')) return skip('has an unmanaged class');
    if (spec.externalIPs?.length) return skip('sets externalIPs');
    if (status?.loadBalancer?.ingress?.some(({ hostname, ip }) => hostname || ip)) return;
    // Cilium writes cilium.io/IPAMRequestSatisfied=False. Cloud controllers write LoadBalancerPortsError=True.
    const refusal = status?.conditions?.find(
      found => found.status === (found.type?.endsWith('Error') ? 'True' : 'False'),
    );
    const repair = (): Repair => ({ look: describe(service) });
    if (!refusal) return report('pending', {}, { repair: () => restoreType(service) ?? repair() });
    const reason = excerpt(refusal.message || refusal.reason || 'no reason');
    report(
      'refused',
      { condition: `${refusal.type}=${refusal.status}`, reason },
      { repair, notCausedBy: ['control-plane/cloud-controller-manager-missing'] },
    );
  },

  evidence: (service, { read }) => read(EventsOf, toRef(service)).slice(-3).map(formatEvent),
});

/** Undefined: the last applied type is LoadBalancer too, or unknown. */
function restoreType(service: Service): Repair | undefined {
  const applied = appliedSpecOf(service);
  const type = applied?.type ?? 'ClusterIP';
  if (!applied || type === 'LoadBalancer') return undefined;
  return {
    fix: patch(service, { spec: { type } }),
    warning: 'Writes back the last applied type. The Service then gets no load balancer.',
    look: describe(service),
    advice: 'If the Service needs a load balancer, install or repair a load balancer controller instead.',
  };
}
