- when: the provider has no such key
  type: external-secrets.io/v1/ExternalSecret
  is: degraded
  links: [ClusterSecretStore cloud, Secret shop/cart]
  spec: { secretStoreRef: { kind: ClusterSecretStore, name: cloud } }
  status: { conditions: [{ type: Ready, status: 'False', reason: SecretSyncedError }] }
- when: it is synced into a Secret of another name
  type: external-secrets.io/v1beta1/ExternalSecret
  is: healthy
  links: [SecretStore shop/vault, Secret shop/db]
  spec: { secretStoreRef: { name: vault }, target: { name: db } }
  status: { conditions: [{ type: Ready, status: 'True' }] }
