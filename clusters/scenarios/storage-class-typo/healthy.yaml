# The default StorageClass of kind would bind the Pod to one Node.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast-disks }
provisioner: kubernetes.io/host-path
