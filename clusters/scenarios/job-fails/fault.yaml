apiVersion: batch/v1
kind: Job
metadata: { name: import }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: import
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'echo file orders.csv does not exist; exit 1']
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
