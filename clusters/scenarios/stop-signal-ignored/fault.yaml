apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 2
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      terminationGracePeriodSeconds: 10
      containers:
        - name: db
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          # The first process of a container gets SIGTERM only if it handles the signal. sleep does not.
          command: [sleep, '86400']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
