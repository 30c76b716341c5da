import { Deployment, Service } from 'kubefault/resources';
import { defineCheck, patch, type Repair, toRef } from 'kubefault/sdk';
import { needsRecreate, servicesOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No Deployment with several replicas behind a Service uses strategy Recreate',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#recreate-deployment',
  subject: Deployment,
  ignores: ['being-deleted'],
  reads: [Service],
  since: { written: 'spec' },
  options: {
    minReplicas: {
      description: 'Deployments with fewer replicas may have an outage',
      type: 'integer',
      minimum: 1,
      default: 2,
    },
  },
  messages: {
    outage: 'uses strategy Recreate: each update terminates all {replicas} Pods, so Service {service} is down',
  },
  repair: 'Use the strategy RollingUpdate.',

  examine(deployment, { list, options, report, skip }) {
    const { strategy, replicas = 1 } = deployment.spec ?? {};
    if (replicas < options.minReplicas) return skip('has too few replicas to avoid an outage');
    if (strategy?.type !== 'Recreate') return;
    if (needsRecreate(deployment)) return skip('has Pods that cannot run beside new Pods');
    // A rolling update never ends if a new Pod becomes Ready only after the old leader has gone.
    if (replicas > 1 && deployment.status?.readyReplicas === 1) return skip('has one Ready Pod, and may have standbys');
    const [service, ...others] = servicesOf(deployment, { list });
    if (!service) return;
    const related = [service, ...others].map(toRef);
    const repair = (): Repair => ({
      fix: patch(deployment, { spec: { strategy: { type: 'RollingUpdate' } } }),
      warning: 'The old and the new version then run side by side during each update.',
    });
    report(
      'outage',
      { replicas, service: service.metadata.name },
      { path: ['spec', 'strategy', 'type'], related, repair },
    );
  },
});
