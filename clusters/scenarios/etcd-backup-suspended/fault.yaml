apiVersion: batch/v1
kind: CronJob
metadata: { name: etcd-backup }
spec:
  schedule: '* * * * *'
  suspend: true
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: etcd-backup
              image: busybox:1.35.0
              imagePullPolicy: IfNotPresent
              command: ['true']
              resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
