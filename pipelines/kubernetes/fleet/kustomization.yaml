# Several clusters from one, each Pod a part of them, and one report. In the namespace of pipelines/kubernetes:
#
#   kubectl -n kubefault create secret generic kubefault-fleet --from-file=kubeconfig
#   kubectl apply -k "$(kubefault path pipelines/kubernetes/fleet)"
#   kubectl -n kubefault logs -f -l batch.kubernetes.io/job-name=kubefault-fleet,batch.kubernetes.io/job-completion-index=0
#
# A Job cannot be changed: `kubectl -n kubefault delete job kubefault-fleet` before the next one.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kubefault
resources:
  - reports.yaml
  - job.yaml
configMapGenerator:
  - name: kubefault-fleet
    files: [fleet.sh]
images:
  - name: kubefault
    newName: kubefault
    newTag: 0.2.0
