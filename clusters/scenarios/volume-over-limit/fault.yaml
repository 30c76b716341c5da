apiVersion: v1
kind: Pod
metadata: { name: export }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: export
      image: busybox:1.35.0
      imagePullPolicy: IfNotPresent
      command: [sh, -c, 'dd if=/dev/zero of=/data/orders bs=1M count=8; exec sleep 86400']
      resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, emptyDir: { sizeLimit: 1Mi } }]
