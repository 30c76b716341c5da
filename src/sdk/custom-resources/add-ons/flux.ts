import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { normal: ['spec.suspend=true'], healthy: ['Ready=True'] };
/** A dependency is not Ready while it reconciles. So an object that waits for it gets the longer deadline. */
const failing = ['Stalled=True', 'Ready=False and Ready.reason!=DependencyNotReady|Progressing', 'Ready!=True for 15m'];
const source = {
  ...common,
  group: 'source.toolkit.fluxcd.io',
  down: failing,
  deploys: true,
  operator: ['source-controller'],
  needs: ['Secret spec.secretRef'],
  repair:
    'Correct the address, the reference or the credentials of the source. Until then, Flux keeps the last revision that it has fetched.',
};
const image = {
  ...common,
  group: 'image.toolkit.fluxcd.io',
  degraded: failing,
  operator: ['image-reflector-controller'],
};
const ofFluxOperator = {
  ...common,
  group: 'fluxcd.controlplane.io',
  normal: ['metadata.annotations["fluxcd.controlplane.io/reconcile"]=disabled'],
  operator: ['flux-operator'],
  repair: 'Correct what the message reports. The log of flux-operator says more.',
};

export const flux: AddOn = {
  name: 'Flux',
  reference: 'https://fluxcd.io/flux/components/',
  sheets: [
    {
      ...common,
      group: 'kustomize.toolkit.fluxcd.io',
      kind: 'Kustomization',
      addedIn: '0.1.1',
      // Each attempt sets Ready back to Unknown. The newest entry of the history keeps the last result.
      down: [...failing, 'Ready=Unknown and status.history[0].lastReconciledStatus=*Failed'],
      deploys: true,
      needs: ['GitRepository spec.sourceRef', 'Kustomization spec.dependsOn[]'],
      parts: ['Deployment status.inventory.entries[].id'],
      partsIf: ['Ready.reason=HealthCheckFailed|Progressing'],
      operator: ['kustomize-controller'],
      repair:
        'Correct in Git what the message reports. flux reconcile kustomization NAME --with-source tries again at once.',
    },
    {
      ...common,
      group: 'helm.toolkit.fluxcd.io',
      kind: 'HelmRelease',
      addedIn: '0.1.1',
      down: failing,
      deploys: true,
      needs: [
        'HelmRepository spec.chart.spec.sourceRef',
        'OCIRepository spec.chartRef',
        'HelmChart status.helmChart',
        'HelmRelease spec.dependsOn[]',
        'Secret spec.valuesFrom[]',
      ],
      partsLabel: 'helm.toolkit.fluxcd.io/name',
      operator: ['helm-controller'],
      repair:
        'Correct the values or the chart in Git. If the retries are used up, flux reconcile helmrelease NAME --reset tries again.',
    },
    ...sheetsFor(['GitRepository', 'OCIRepository', 'Bucket'], source),
    // A HelmRepository of the type oci is only an address, and has no status.
    { ...source, kind: 'HelmRepository', normal: [...common.normal, 'spec.type=oci'] },
    { ...source, kind: 'HelmChart', needs: ['HelmRepository spec.sourceRef'] },
    {
      ...image,
      kind: 'ImageRepository',
      needs: ['Secret spec.secretRef'],
      repair: 'Correct the name of the image, or the credentials of the registry.',
    },
    {
      ...image,
      kind: 'ImagePolicy',
      needs: ['ImageRepository spec.imageRepositoryRef'],
      repair: 'Correct the policy, so that a tag matches.',
    },
    {
      ...image,
      kind: 'ImageUpdateAutomation',
      needs: ['GitRepository spec.sourceRef'],
      operator: ['image-automation-controller'],
      repair: 'Correct what the message reports. The credentials of the GitRepository need the permission to push.',
    },
    {
      ...common,
      group: 'notification.toolkit.fluxcd.io',
      kind: 'Receiver',
      degraded: failing,
      needs: ['Secret spec.secretRef'],
      operator: ['notification-controller'],
      repair: 'Create the Secret with the token of the webhook.',
    },
    ...sheetsFor(['FluxInstance', 'ResourceSet'], { ...ofFluxOperator, down: failing, deploys: true }),
    { ...ofFluxOperator, kind: 'ResourceSetInputProvider', degraded: failing, needs: ['Secret spec.secretRef'] },
  ],
};
