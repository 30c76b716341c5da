import { Deployment } from 'kubefault/resources';
import { command, defineCheck, type Repair } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No Deployment is paused',
  severity: 'low',
  profile: 'workloads',
  reference:
    'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment-rollout',
  subject: Deployment,
  ignores: ['being-deleted'],
  grace: '1h',
  since: { condition: 'Progressing' },
  messages: { paused: 'is paused: a change of its template changes none of its {replicas} Pods' },
  repair: 'Resume the rollout.',

  examine(deployment, { report }) {
    if (!deployment.spec?.paused) return;
    const repair = (): Repair => ({ fix: command`kubectl rollout resume ${deployment}` });
    report('paused', { replicas: deployment.spec.replicas ?? 1 }, { path: ['spec', 'paused'], repair });
  },
});
