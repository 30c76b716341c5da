apiVersion: batch/v1
kind: Job
metadata: { name: import }
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: import
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [echo, '42 orders']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
        - name: proxy
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, '8080']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
