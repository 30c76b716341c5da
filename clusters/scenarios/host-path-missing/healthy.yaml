apiVersion: apps/v1
kind: Deployment
metadata: { name: backup }
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector: { matchLabels: { app: backup } }
  template:
    metadata: { labels: { app: backup } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: backup
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '86400']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, hostPath: { path: /tmp, type: Directory } }]
