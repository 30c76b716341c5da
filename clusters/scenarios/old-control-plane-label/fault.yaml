apiVersion: apps/v1
kind: Deployment
metadata: { name: console }
spec:
  replicas: 1
  selector: { matchLabels: { app: console } }
  template:
    metadata: { labels: { app: console } }
    spec:
      nodeSelector: { node-role.kubernetes.io/master: '' }
      tolerations: [{ key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }]
      terminationGracePeriodSeconds: 1
      containers:
        - name: console
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '86400']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
