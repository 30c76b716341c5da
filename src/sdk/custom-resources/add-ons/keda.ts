import type { AddOn } from '../sheet.ts';

const paused = (direction: string): string => `metadata.annotations["autoscaling.keda.sh/paused-${direction}"]`;
const failing = ['Ready=False', 'Ready=Unknown and Ready.reason=PartialTriggerError', 'Ready!=True for 15m'];

// Active is False while a trigger has no work, which is normal.
const common = {
  group: 'keda.sh',
  // Paused is also True if only one direction is paused. The triggers must still work then.
  normal: [`Paused=True and !${paused('scale-in')} and !${paused('scale-out')}`],
  healthy: ['Ready=True'],
  operator: ['keda-operator'],
  repair:
    'Correct the target, or the address or the credentials of the trigger. The events and the log of keda-operator name the error.',
};

export const keda: AddOn = {
  name: 'KEDA',
  reference: 'https://keda.sh/docs/latest/reference/scaledobject-spec/',
  sheets: [
    {
      ...common,
      kind: 'ScaledObject',
      // Ready stays True if the HorizontalPodAutoscaler gets no metrics.
      degraded: [...failing, 'Fallback=True', 'HPAActive=False for 5m'],
      produces: ['HorizontalPodAutoscaler status.hpaName'],
    },
    {
      ...common,
      kind: 'ScaledJob',
      degraded: failing,
    },
  ],
};
