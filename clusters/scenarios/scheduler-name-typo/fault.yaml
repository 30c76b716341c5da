apiVersion: apps/v1
kind: Deployment
metadata: { name: search }
spec:
  replicas: 1
  selector: { matchLabels: { app: search } }
  template:
    metadata: { labels: { app: search } }
    spec:
      schedulerName: defualt-scheduler
      terminationGracePeriodSeconds: 1
      containers:
        - name: search
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '86400']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
