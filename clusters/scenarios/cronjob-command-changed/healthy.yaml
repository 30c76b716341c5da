apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  schedule: '* * * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          containers:
            - name: report
              image: busybox:1.35.0
              imagePullPolicy: IfNotPresent
              command: [ls, /bin]
              resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
