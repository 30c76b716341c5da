apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: preempted-by-batch }
value: 1000
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  replicas: 0
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '86400']
          resources:
            requests: { cpu: 10m, memory: 16Mi, lab.example/seat: '1' }
            limits: { memory: 64Mi, lab.example/seat: '1' }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: batch }
spec:
  replicas: 0
  selector: { matchLabels: { app: batch } }
  template:
    metadata: { labels: { app: batch } }
    spec:
      priorityClassName: preempted-by-batch
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [sleep, '86400']
          resources:
            requests: { cpu: 10m, memory: 16Mi, lab.example/seat: '1' }
            limits: { memory: 64Mi, lab.example/seat: '1' }
