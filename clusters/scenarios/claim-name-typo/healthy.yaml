# The default StorageClass of kind would bind the Pod to one Node.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: claim-name-typo }
provisioner: kubernetes.io/host-path
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: db
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '1000000']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { storageClassName: claim-name-typo, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
