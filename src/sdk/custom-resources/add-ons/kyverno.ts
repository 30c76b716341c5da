import { type AddOn, sheetsFor } from '../sheet.ts';

const group = 'kyverno.io';
const operator = ['kyverno-admission-controller'];
const celKinds = ['ValidatingPolicy', 'MutatingPolicy', 'GeneratingPolicy', 'ImageValidatingPolicy'];
const ofCel = {
  group: 'policies.kyverno.io',
  degraded: [
    'status.conditionStatus.conditions.WebhookConfigured=False',
    'status.conditionStatus.conditions.RBACPermissionsGranted=False',
    'status.conditionStatus.ready=false',
  ],
  healthy: ['status.conditionStatus.ready=true'],
  operator,
  repair:
    'If the webhook is not configured, read the log of the admission controller. If permissions are missing, let the reports controller read the kinds that the policy matches.',
};

export const kyverno: AddOn = {
  name: 'Kyverno',
  reference: 'https://kyverno.io/docs/crds/',
  sheets: [
    ...sheetsFor(['ClusterPolicy', 'Policy'], {
      group,
      degraded: ['Ready=False'],
      healthy: ['Ready=True', 'status.ready=true'],
      operator,
      repair: 'Correct the error in the log of the admission controller. Until then, the policy is not enforced.',
    }),
    ...sheetsFor(celKinds, { ...ofCel, clusterScoped: true }),
    ...sheetsFor(
      celKinds.map(kind => `Namespaced${kind}`),
      ofCel,
    ),
    {
      group,
      kind: 'UpdateRequest',
      degraded: ['status.state=Failed', 'status.state=Pending for 15m'],
      operator: ['kyverno-background-controller'],
      repair: 'Give the background controller the permissions for the objects that the policy generates or mutates.',
    },
  ],
};
