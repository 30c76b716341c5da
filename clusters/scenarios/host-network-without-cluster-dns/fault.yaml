apiVersion: apps/v1
kind: Deployment
metadata: { name: agent }
spec:
  replicas: 1
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirst
      terminationGracePeriodSeconds: 1
      containers:
        - name: agent
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          # The shell ignores the last word.
          command: [sh, -c, 'exec sleep 86400', '--push=http://collector:8080']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
