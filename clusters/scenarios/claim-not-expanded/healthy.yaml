apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: claim-not-expanded }
provisioner: kubernetes.io/no-provisioner
allowVolumeExpansion: true
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: claim-not-expanded }
spec:
  storageClassName: claim-not-expanded
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /var/tmp/claim-not-expanded }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  storageClassName: claim-not-expanded
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
