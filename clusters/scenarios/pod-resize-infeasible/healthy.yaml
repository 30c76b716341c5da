apiVersion: v1
kind: Pod
metadata: { name: cart }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: cart
      image: busybox:1.35.0
      command: [sleep, '86400']
      resources: { requests: { cpu: 10m, memory: 16Mi } }
