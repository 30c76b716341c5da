import { type AddOn, sheetsFor } from '../sheet.ts';

/** istiod writes this status only if the analysis is enabled. */
const analysed = {
  degraded: ['status.validationMessages[].level=ERROR'],
  operator: ['istiod'],
  repair: 'istioctl analyze explains the message.',
};

export const istio: AddOn = {
  name: 'Istio',
  reference: 'https://istio.io/latest/docs/reference/config/config-status/',
  sheets: [
    ...sheetsFor(['VirtualService', 'DestinationRule', 'Gateway', 'ServiceEntry', 'Sidecar'], {
      ...analysed,
      group: 'networking.istio.io',
    }),
    {
      ...analysed,
      group: 'security.istio.io',
      kind: 'AuthorizationPolicy',
      degraded: [...analysed.degraded, 'ZtunnelAccepted=False', 'WaypointAccepted=False'],
    },
    {
      group: 'install.istio.io',
      kind: 'IstioOperator',
      down: ['status.status=ERROR'],
      degraded: ['status.status!=HEALTHY for 15m'],
      operator: ['istio-operator'],
      repair: 'Correct the component that status.componentStatus names.',
    },
    {
      group: 'sailoperator.io',
      kind: 'Istio',
      clusterScoped: true,
      down: ['Reconciled=False', 'Ready!=True for 10m'],
      healthy: ['Ready=True'],
      operator: ['sail-operator', 'sailoperator'],
      repair: 'Correct the values, or read the log of istiod.',
    },
  ],
};
