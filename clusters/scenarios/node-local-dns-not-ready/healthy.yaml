apiVersion: apps/v1
kind: DaemonSet
metadata: { name: node-local-dns }
spec:
  selector: { matchLabels: { k8s-app: node-local-dns } }
  template:
    metadata: { labels: { k8s-app: node-local-dns } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: node-cache
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'mkdir /www && touch /www/ready && exec httpd -f -p 8080 -h /www']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 2 }
