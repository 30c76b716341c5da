import { type AddOn, sheetsFor } from '../sheet.ts';

const group = 'kyverno.io';

export const kyverno: AddOn = {
  name: 'Kyverno',
  reference: 'https://kyverno.io/docs/crds/',
  sheets: [
    ...sheetsFor(['ClusterPolicy', 'Policy'], {
      group,
      degraded: ['Ready=False'],
      healthy: ['Ready=True', 'status.ready=true'],
      operator: ['kyverno-admission-controller'],
      repair: 'Correct the error in the log of the admission controller. Until then, the policy is not enforced.',
    }),
    {
      group,
      kind: 'UpdateRequest',
      degraded: ['status.state=Failed', 'status.state=Pending for 15m'],
      operator: ['kyverno-background-controller'],
      repair: 'Give the background controller the permissions for the objects that the policy generates or mutates.',
    },
  ],
};
