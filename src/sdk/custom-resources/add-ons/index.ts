import type { AddOn } from '../sheet.ts';
import { argoCd } from './argo-cd.ts';
import { argoRollouts } from './argo-rollouts.ts';
import { certManager } from './cert-manager.ts';
import { cloudNativePg } from './cloudnative-pg.ts';
import { clusterApi } from './cluster-api.ts';
import { crossplane } from './crossplane.ts';
import { elastic } from './elastic.ts';
import { externalSecrets } from './external-secrets.ts';
import { flux } from './flux.ts';
import { gatewayApi } from './gateway-api.ts';
import { istio } from './istio.ts';
import { karpenter } from './karpenter.ts';
import { keda } from './keda.ts';
import { kyverno } from './kyverno.ts';
import { longhorn } from './longhorn.ts';
import { prometheusOperator } from './prometheus-operator.ts';
import { rook } from './rook.ts';
import { strimzi } from './strimzi.ts';
import { velero } from './velero.ts';

export const addOns: readonly AddOn[] = [
  argoCd,
  argoRollouts,
  certManager,
  cloudNativePg,
  clusterApi,
  crossplane,
  elastic,
  externalSecrets,
  flux,
  gatewayApi,
  istio,
  karpenter,
  keda,
  kyverno,
  longhorn,
  prometheusOperator,
  rook,
  strimzi,
  velero,
];
