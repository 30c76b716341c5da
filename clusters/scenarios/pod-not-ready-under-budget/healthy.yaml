apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cart }
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: cart
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'mkdir /www && touch /www/ready && exec httpd -f -p 8080 -h /www']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 2 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: cart }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: cart } } }
