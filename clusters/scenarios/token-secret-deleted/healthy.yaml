apiVersion: v1
kind: ServiceAccount
metadata: { name: cart }
---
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
          command: [httpd, -f, -p, '8080']
          env:
            - name: TOKEN
              valueFrom: { secretKeyRef: { name: cart-token-n4wwv, key: token } }
          ports: [{ name: http, containerPort: 8080 }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          readinessProbe: { tcpSocket: { port: http }, periodSeconds: 2 }
---
apiVersion: v1
kind: Secret
metadata: { name: cart-token-n4wwv, annotations: { kubernetes.io/service-account.name: cart } }
type: kubernetes.io/service-account-token
