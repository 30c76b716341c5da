- when: it is valid
  type: cert-manager.io/v1/Certificate
  is: healthy
  links: [ClusterIssuer acme, Secret shop/tls]
  spec: { secretName: tls, issuerRef: { kind: ClusterIssuer, name: acme } }
  status:
    notAfter: '2026-01-20T00:00:00Z'
    renewalTime: '2026-01-10T00:00:00Z'
    conditions: [{ type: Ready, status: 'True' }]
- when: Issuing stays False after a success
  type: cert-manager.io/v1/Certificate
  is: healthy
  status:
    notAfter: '2026-01-20T00:00:00Z'
    conditions: [{ type: Ready, status: 'True' }, { type: Issuing, status: 'False', reason: Issued }]
- when: it is issued for the first time
  type: cert-manager.io/v1/Certificate
  age: 5
  is: progressing
  status: { conditions: [{ type: Ready, status: 'False', reason: DoesNotExist }, { type: Issuing, status: 'True' }] }
- when: the first attempt has failed
  type: cert-manager.io/v1/Certificate
  age: 5
  is: down
  status:
    conditions:
      - { type: Ready, status: 'False', reason: DoesNotExist }
      - { type: Issuing, status: 'False', reason: Failed }
- when: the renewal is denied
  type: cert-manager.io/v1/Certificate
  is: degraded
  status:
    notAfter: '2026-01-20T00:00:00Z'
    conditions: [{ type: Ready, status: 'True' }, { type: Issuing, status: 'False', reason: Denied }]
- when: the renewal is overdue
  type: cert-manager.io/v1/Certificate
  is: degraded
  status:
    notAfter: '2026-01-20T00:00:00Z'
    renewalTime: '2025-12-30T12:00:00Z'
    conditions: [{ type: Ready, status: 'True' }]
- when: it has expired and is still Ready
  type: cert-manager.io/v1/Certificate
  is: down
  says: which has passed
  status: { notAfter: '2025-12-30T12:00:00Z', conditions: [{ type: Ready, status: 'True' }] }
- when: its CA is missing
  type: cert-manager.io/v1/Issuer
  is: degraded
  links: [Secret shop/ca]
  spec: { ca: { secretName: ca } }
  status: { conditions: [{ type: Ready, status: 'False', reason: ErrGetKeyPair }] }
- when: the solver cannot be reached
  type: acme.cert-manager.io/v1/Challenge
  is: degraded
  says: wrong status code
  status: { state: pending, reason: wrong status code 404 }
