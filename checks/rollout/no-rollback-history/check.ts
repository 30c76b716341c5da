import { DaemonSet, Deployment, StatefulSet } from 'kubefault/resources';
import { defineCheck, ownerOf, patch, type Repair } from 'kubefault/sdk';

/** Labels of tools that keep their own history: Argo CD, Flux and Helm. */
const ownHistory = [
  'argocd.argoproj.io/instance',
  'helm.sh/chart',
  'helm.toolkit.fluxcd.io/name',
  'kustomize.toolkit.fluxcd.io/name',
];

/** The default of Kubernetes. */
const defaultLimit = 10;

export default defineCheck({
  version: 2,
  title: 'Every workload keeps an earlier revision for a rollback',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#clean-up-policy',
  subject: [Deployment, StatefulSet, DaemonSet],
  ignores: ['being-deleted'],
  since: { written: 'spec' },
  messages: { none: 'has revisionHistoryLimit 0, so kubectl rollout undo finds no earlier revision' },
  repair: 'Raise revisionHistoryLimit. The next update then keeps the current revision.',

  examine(workload, { report, skip }) {
    const { labels = {}, annotations = {} } = workload.metadata;
    if (ownerOf(workload)) return skip('is managed by another object');
    const isOfHelm = labels['app.kubernetes.io/managed-by'] === 'Helm';
    if (isOfHelm || ownHistory.some(key => key in labels) || 'argocd.argoproj.io/tracking-id' in annotations)
      return skip('is rolled back with the tool that installs it');
    if (workload.spec?.revisionHistoryLimit !== 0) return;
    const repair = (): Repair => ({ fix: patch(workload, { spec: { revisionHistoryLimit: defaultLimit } }) });
    report('none', {}, { path: ['spec', 'revisionHistoryLimit'], repair });
  },
});
