import { type AddOn, sheetsFor } from '../sheet.ts';

/** An empty list of management policies also pauses an object. */
const normal = ['metadata.annotations["crossplane.io/paused"]=true', 'Synced=False and Synced.reason=ReconcilePaused'];
const ofPackage = { group: 'pkg.crossplane.io', clusterScoped: true, normal, operator: ['crossplane'] };
/** The provider leaves Ready as it was if it cannot reach the cloud. A database can take an hour to be created. */
const managed = {
  normal,
  degraded: [
    'Synced=False',
    'LastAsyncOperation=False',
    // Some providers report Unavailable while the cloud applies a change.
    'Ready=False and Ready.reason=Unavailable for 15m',
    'Ready=False for 1h',
  ],
  repair: 'Correct the field, the permission or the ProviderConfig that the message names.',
};

export const crossplane: AddOn = {
  name: 'Crossplane',
  reference: 'https://docs.crossplane.io/latest/managed-resources/managed-resources/#conditions',
  sheets: [
    ...sheetsFor(['Provider', 'Function', 'Configuration'], {
      ...ofPackage,
      degraded: ['Healthy!=True for 10m', 'Installed!=True for 10m'],
      healthy: ['Healthy=True and Installed=True'],
      repair: 'Correct the name of the package or its pull secret, or read the log of its Pod.',
    }),
    ...sheetsFor(['ProviderRevision', 'FunctionRevision', 'ConfigurationRevision'], {
      ...ofPackage,
      normal: [...normal, 'spec.desiredState=Inactive'],
      degraded: ['Healthy=False for 10m', 'RevisionHealthy=False for 10m', 'RuntimeHealthy=False for 10m'],
      repair: 'Correct the dependencies of the package, or read the log of its Pod.',
    }),
    {
      ...ofPackage,
      kind: 'Lock',
      degraded: ['Resolved=False for 10m'],
      repair: 'Install versions of the packages whose dependencies agree.',
    },
    {
      ...ofPackage,
      group: 'apiextensions.crossplane.io',
      kind: 'CompositeResourceDefinition',
      degraded: ['Established!=True for 10m'],
      healthy: ['Established=True'],
      repair: 'Correct the schema. The events name the error.',
    },
    ...['*.upbound.io', '*.crossplane.io'].map(group => ({
      ...managed,
      group,
      produces: ['Secret spec.writeConnectionSecretToRef'],
    })),
  ],
};
