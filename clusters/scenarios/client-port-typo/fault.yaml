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
          command: [sh, -c, 'while true; do wget -q -O /dev/null "$STOCK_URL" && echo ok; sleep 1; done']
          env: [{ name: STOCK_URL, value: 'http://stock:8080' }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
