apiVersion: apps/v1
kind: Deployment
metadata: { name: canary }
spec:
  replicas: 1
  selector: { matchLabels: { app: cart, track: canary } }
  template:
    metadata: { labels: { app: cart, track: canary } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: canary
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, '8080']
          ports: [{ containerPort: 8080 }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
