apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  replicas: 1
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: cart
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'while sleep 0.1; do :; done']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { cpu: '1', memory: 64Mi } }
