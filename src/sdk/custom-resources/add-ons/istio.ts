import { type AddOn, sheetsFor } from '../sheet.ts';

/** istiod writes this status only if the analysis is enabled. */
const analysed = {
  degraded: ['status.validationMessages[].level=ERROR'],
  operator: ['istiod'],
  repair: 'Correct what the status reports. istioctl analyze explains the codes of its messages.',
};

export const istio: AddOn = {
  name: 'Istio',
  reference: 'https://istio.io/latest/docs/reference/config/config-status/',
  sheets: [
    ...sheetsFor(['VirtualService', 'DestinationRule', 'Gateway', 'Sidecar'], {
      ...analysed,
      group: 'networking.istio.io',
    }),
    {
      ...analysed,
      group: 'networking.istio.io',
      kind: 'ServiceEntry',
      degraded: [...analysed.degraded, 'status.conditions["istio.io/WaypointBound"]=False'],
    },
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
      degraded: ['DependenciesHealthy=False for 10m'],
      healthy: ['Ready=True'],
      operator: ['sail-operator'],
      repair: 'Correct the values, or read the log of istiod.',
    },
  ],
};
