apiVersion: v1
kind: Pod
metadata: { name: migrate }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
    - name: migrate
      image: busybox:1.35.0
      imagePullPolicy: IfNotPresent
      command: [sh, -c, 'echo table orders is locked; exit 3']
      resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
