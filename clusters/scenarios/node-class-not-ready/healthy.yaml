apiVersion: apps/v1
kind: Deployment
metadata: { name: batch }
spec:
  replicas: 0
  selector: { matchLabels: { app: batch } }
  template:
    metadata: { labels: { app: batch } }
    spec:
      containers:
        - name: batch
          image: busybox:1.35.0
          command: [sleep, '86400']
          resources: { requests: { cpu: '200' } }
