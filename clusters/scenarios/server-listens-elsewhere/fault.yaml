apiVersion: apps/v1
kind: Deployment
metadata: { name: stock }
spec:
  replicas: 1
  selector: { matchLabels: { app: stock } }
  template:
    metadata: { labels: { app: stock } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: stock
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'mkdir /www && touch /www/index.html && exec httpd -f -p 8081 -h /www']
          ports: [{ name: http, containerPort: 8080 }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
