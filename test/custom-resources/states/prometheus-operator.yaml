- when: it is available
  type: monitoring.coreos.com/v1/Prometheus
  is: healthy
  status:
    conditions:
      - { type: Available, status: 'True' }
      - { type: Reconciled, status: 'True', reason: NoSelectedResources }
- when: it is scaled to zero
  type: monitoring.coreos.com/v1/Prometheus
  is: normal
  spec: { replicas: 0 }
  status: { conditions: [{ type: Available, status: 'False' }] }
- when: it replays its write-ahead log
  type: monitoring.coreos.com/v1/Prometheus
  age: 5
  is: progressing
  status:
    conditions: [{ type: Available, status: 'False', reason: NoPodReady }, { type: Reconciled, status: 'True' }]
- when: no Pod is Ready
  type: monitoring.coreos.com/v1/Prometheus
  is: down
  status:
    conditions: [{ type: Available, status: 'False', reason: NoPodReady }, { type: Reconciled, status: 'True' }]
- when: one Pod is not Ready
  type: monitoring.coreos.com/v1/Prometheus
  is: degraded
  status:
    conditions:
      - { type: Available, status: Degraded, reason: SomePodsNotReady }
      - { type: Reconciled, status: 'True' }
- when: its configuration is refused
  type: monitoring.coreos.com/v1/Alertmanager
  is: down
  status:
    conditions:
      - { type: Available, status: 'True' }
      - { type: Reconciled, status: 'False', reason: ReconciliationFailed }
