apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: cart }
rules: [{ apiGroups: [''], resources: [services], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: cart }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: cart }
subjects: [{ kind: ServiceAccount, name: default }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  replicas: 1
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: cart
          image: busybox:1.35.0
          imagePullPolicy: IfNotPresent
          # Lists the Services of the namespace every few seconds, and prints what the API server refuses.
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              while true; do
                (
                  printf 'GET /api/v1/namespaces/%s/services HTTP/1.1\r\n' "$(cat namespace)"
                  printf 'Host: kubernetes\r\nConnection: close\r\nAuthorization: Bearer %s\r\n\r\n' "$(cat token)"
                  sleep 2
                ) | ssl_client kubernetes.default.svc:443 | grep '"message"'
              done
          resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 64Mi } }
