apiVersion: batch/v1
kind: Job
metadata: { name: import }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: import
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'exec dd if=/dev/zero of=/dev/null bs=48M count=1']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 24Mi } }
