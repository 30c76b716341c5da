import { type AddOn, byReady, sheetsFor } from '../sheet.ts';

const common = { group: 'external-secrets.io', operator: ['external-secrets'] };

export const externalSecrets: AddOn = {
  name: 'External Secrets',
  reference: 'https://external-secrets.io/latest/api/spec/',
  sheets: [
    // The existing Secrets stay while a store fails. If a Pod lacks its Secret, the finding on the Pod blocks.
    ...sheetsFor(['SecretStore', 'ClusterSecretStore'], {
      ...common,
      ...byReady('degraded'),
      repair:
        'Correct the credentials or the address of the provider. Do not create the Secrets by hand: the operator creates them.',
    }),
    {
      ...common,
      kind: 'ExternalSecret',
      ...byReady('degraded'),
      needs: ['spec.secretStoreRef', 'spec.data[].sourceRef.storeRef', 'spec.dataFrom[].sourceRef.storeRef'].map(
        path => `SecretStore ${path}`,
      ),
      produces: ['Secret spec.target.name or metadata.name'],
      repair:
        'Create the key at the provider, or correct its name and the permissions of the store. Do not create the Secret by hand: the operator creates it.',
    },
    {
      ...common,
      kind: 'ClusterExternalSecret',
      clusterScoped: true,
      // Earlier versions add a condition for each state, and remove none.
      degraded: ['Ready=False', 'status.failedNamespaces[].reason', 'NotReady=True and !status.provisionedNamespaces'],
      healthy: ['Ready=True'],
      needs: ['SecretStore spec.externalSecretSpec.secretStoreRef'],
      repair: 'Correct what status.failedNamespaces reports.',
    },
    {
      ...common,
      kind: 'PushSecret',
      ...byReady('degraded'),
      needs: ['SecretStore spec.secretStoreRefs[]', 'Secret spec.selector.secret'],
      repair: 'Create the source Secret, or give the store the permission to write.',
    },
  ],
};
