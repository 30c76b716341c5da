# An ordinary application, healthy: two Deployments behind Services, one configured by a ConfigMap, and a Job that is done.
apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: cart-settings, namespace: shop }
data: { GREETING: hello }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop, labels: { app: web } }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'mkdir -p /www && echo shop > /www/index.html && exec httpd -f -p 8080 -h /www']
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /, port: http }, periodSeconds: 2 }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec:
  selector: { app: web }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart, namespace: shop, labels: { app: cart } }
spec:
  replicas: 2
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      containers:
        - name: cart
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'mkdir -p /www && echo "$GREETING" > /www/index.html && exec httpd -f -p 9090 -h /www']
          env:
            - name: GREETING
              valueFrom: { configMapKeyRef: { name: cart-settings, key: GREETING } }
          ports: [{ containerPort: 9090 }]
          readinessProbe: { httpGet: { path: /, port: 9090 }, periodSeconds: 2 }
---
apiVersion: v1
kind: Service
metadata: { name: cart, namespace: shop }
spec:
  selector: { app: cart }
  ports: [{ port: 80, targetPort: 9090 }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: migrate, namespace: shop }
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - { name: migrate, image: busybox:1.35.0, imagePullPolicy: IfNotPresent, command: ['true'] }
