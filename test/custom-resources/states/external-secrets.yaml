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
- when: one key comes from another store
  type: external-secrets.io/v1/ExternalSecret
  is: degraded
  links: [SecretStore shop/vault, Secret shop/cart]
  spec: { data: [{ sourceRef: { storeRef: { name: vault } } }] }
  status: { conditions: [{ type: Ready, status: 'False', reason: SecretSyncedError }] }
- when: no controller has seen it
  type: external-secrets.io/v1/ExternalSecret
  is: no-status
- when: it cannot log in
  type: external-secrets.io/v1/ClusterSecretStore
  is: degraded
  status: { conditions: [{ type: Ready, status: 'False', reason: InvalidProviderConfig }] }
- when: its provider has no way to validate it
  type: external-secrets.io/v1/SecretStore
  is: healthy
  status: { conditions: [{ type: Ready, status: 'True', reason: ValidationUnknown }] }
- when: an earlier version has kept an old condition
  type: external-secrets.io/v1beta1/ClusterExternalSecret
  is: healthy
  status:
    provisionedNamespaces: [shop]
    conditions: [{ type: NotReady, status: 'True' }, { type: Ready, status: 'True' }]
- when: it may not write
  type: external-secrets.io/v1alpha1/PushSecret
  is: degraded
  links: [SecretStore shop/vault, Secret shop/db]
  spec: { secretStoreRefs: [{ name: vault }], selector: { secret: { name: db } } }
  status: { conditions: [{ type: Ready, status: 'False', reason: Errored }] }
