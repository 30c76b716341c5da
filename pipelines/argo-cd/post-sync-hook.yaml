# Beside the manifests of an application: after each sync its namespace is examined, and a finding that blocks fails the sync.
# Put the namespace of the application in the place of `shop`, four times.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubefault
  namespace: shop
automountServiceAccountToken: false
---
# Findings rest on Nodes and other namespaces too, which -n does not hide. The ClusterRole is that of
# pipelines/kubernetes/rbac.yaml: the role only reads, and reads no Secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubefault-shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubefault
subjects:
  - kind: ServiceAccount
    name: kubefault
    namespace: shop
---
apiVersion: batch/v1
kind: Job
metadata:
  name: kubefault-post-sync
  namespace: shop
  annotations:
    # PostSync: all is applied, and what Argo CD itself knows is healthy.
    argocd.argoproj.io/hook: PostSync
    # The Job of the last sync, and its log, stay until the next one.
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  # A finding does not go away by asking again.
  backoffLimit: 0
  # Above --settle and --run-timeout together.
  activeDeadlineSeconds: 1800
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kubefault
    spec:
      serviceAccountName: kubefault
      automountServiceAccountToken: true
      restartPolicy: Never
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: kubefault
          image: kubefault:0.2.0
          imagePullPolicy: IfNotPresent
          # A rollout that has just been synced is young: it is waited for, and not failed at once.
          args: [run, --in-cluster, --no-config, --profile, workloads, --namespace, shop, --settle, 10m]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 1Gi
