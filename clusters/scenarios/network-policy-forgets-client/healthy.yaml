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
          command: [sh, -c, 'while true; do timeout 2 wget -q -O /dev/null "$STOCK_URL" && echo ok; sleep 1; done']
          env: [{ name: STOCK_URL, value: 'http://stock:80' }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
---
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
          command: [sh, -c, 'mkdir /www && touch /www/index.html && exec httpd -f -p 8080 -h /www']
          ports: [{ name: http, containerPort: 8080 }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: stock }
spec:
  selector: { app: stock }
  ports: [{ name: http, port: 80, targetPort: http }]
