apiVersion: v1
kind: Pod
metadata: { name: backup }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: backup
      image: busybox:1.35.0
      imagePullPolicy: IfNotPresent
      command: [httpd, -f, -p, '8080']
      resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
