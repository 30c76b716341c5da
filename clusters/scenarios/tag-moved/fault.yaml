apiVersion: apps/v1
kind: DaemonSet
metadata: { name: greeter }
spec:
  selector: { matchLabels: { app: greeter } }
  template:
    metadata: { labels: { app: greeter } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: greeter
          image: example/greeter:1
          imagePullPolicy: IfNotPresent
          command: [sleep, '86400']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
