apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  replicas: 2
  # The old Pods end first, so that the scheduler does not count them.
  strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 100% } }
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      # The scheduler has no part in this choice, so the constraint below does not matter.
      nodeName: <worker>
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: cart } }
      terminationGracePeriodSeconds: 1
      containers:
        - name: cart
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, '8080']
          ports: [{ name: http, containerPort: 8080 }]
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
          readinessProbe: { tcpSocket: { port: http }, periodSeconds: 2 }
