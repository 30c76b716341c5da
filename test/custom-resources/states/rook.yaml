- when: it is healthy
  type: ceph.rook.io/v1/CephCluster
  is: healthy
  status:
    phase: Ready
    state: Created
    ceph: { health: HEALTH_OK }
    conditions: [{ type: Ready, status: 'True', reason: ClusterCreated }]
- when: the operator updates it
  type: ceph.rook.io/v1/CephCluster
  age: 5
  is: progressing
  status:
    phase: Progressing
    ceph: { health: HEALTH_OK }
    conditions: [{ type: Progressing, status: 'True', reason: ClusterProgressing }]
- when: an OSD restarts
  type: ceph.rook.io/v1/CephCluster
  age: 1
  is: progressing
  status:
    phase: Ready
    ceph: { health: HEALTH_WARN, lastChanged: '2026-01-01T11:57:00Z' }
    conditions: [{ type: Ready, status: 'True', lastTransitionTime: '2025-12-30T12:00:00Z' }]
- when: it has had a warning from the start
  type: ceph.rook.io/v1/CephCluster
  age: 1
  is: degraded
  status:
    phase: Ready
    ceph: { health: HEALTH_WARN }
    conditions: [{ type: Ready, status: 'True', lastTransitionTime: '2025-12-30T12:00:00Z' }]
- when: the operator fails while Ceph is healthy
  type: ceph.rook.io/v1/CephCluster
  is: degraded
  status:
    phase: Ready
    ceph: { health: HEALTH_OK }
    conditions: [{ type: Ready, status: 'True' }, { type: Progressing, status: 'False', reason: ClusterProgressing }]
- when: Ceph has an error
  type: ceph.rook.io/v1/CephCluster
  is: down
  status: { phase: Ready, ceph: { health: HEALTH_ERR } }
- when: it cannot be created
  type: ceph.rook.io/v1/CephBlockPool
  is: degraded
  status: { phase: Failure }
- when: it is external
  type: ceph.rook.io/v1/CephObjectStore
  is: healthy
  status: { phase: Connected }
