import type { AddOn } from '../sheet.ts';

// Active is False while a trigger has no work, which is normal.
const common = {
  group: 'keda.sh',
  normal: ['Paused=True'],
  healthy: ['Ready=True'],
  operator: ['keda-operator'],
  repair:
    'Correct the address or the credentials of the trigger. The events and the log of keda-operator name the trigger.',
};

export const keda: AddOn = {
  name: 'KEDA',
  reference: 'https://keda.sh/docs/latest/reference/scaledobject-spec/',
  sheets: [
    {
      ...common,
      kind: 'ScaledObject',
      degraded: ['Ready=False', 'Fallback=True', 'Ready!=True for 15m'],
      produces: ['HorizontalPodAutoscaler status.hpaName'],
    },
    {
      ...common,
      kind: 'ScaledJob',
      degraded: ['Ready=False', 'Ready=Unknown and Ready.reason=PartialTriggerError', 'Ready!=True for 15m'],
    },
  ],
};
