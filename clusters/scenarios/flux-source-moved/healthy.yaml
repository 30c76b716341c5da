apiVersion: apps/v1
kind: Deployment
metadata: { name: charts }
spec:
  selector: { matchLabels: { app: charts } }
  template:
    metadata: { labels: { app: charts } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: charts
          image: busybox:1.35.0
          command: [sh, -c, 'mkdir -p /www/stable && printf "apiVersion: v1\nentries: {}\n" > /www/stable/index.yaml && exec httpd -f -p 8080 -h /www']
          resources: { requests: { cpu: 10m, memory: 16Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: charts }
spec:
  selector: { app: charts }
  ports: [{ port: 80, targetPort: 8080 }]
