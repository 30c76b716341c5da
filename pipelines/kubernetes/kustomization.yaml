# kubectl apply -k "$(kubefault path pipelines/kubernetes)", or copy this folder as a base of your own:
#
#   resources: [kubernetes]
#   images: [{ name: kubefault, newName: registry.example.org/kubefault, digest: 'sha256:...' }]
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kubefault
resources:
  - namespace.yaml
  - service-account.yaml
  - rbac.yaml
  - reports.yaml
  - cron-job.yaml
configMapGenerator:
  # Its name has a digest of its content: a Pod never starts with the half of an old one.
  - name: kubefault
    files: [nightly.sh, kubefault.config.yaml]
images:
  - name: kubefault
    newName: kubefault
    newTag: 0.2.0
