apiVersion: apps/v1
kind: Deployment
metadata: { name: server }
spec:
  replicas: 1
  selector: { matchLabels: { program: server } }
  template:
    metadata: { labels: { program: server, app: shop } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, '8080']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          ports: [{ containerPort: 8080 }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: worker }
spec:
  replicas: 1
  selector: { matchLabels: { program: worker } }
  template:
    metadata: { labels: { program: worker, app: shop } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: worker
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '1000000']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
