apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: ingress-address-refused }
spec: { controller: ingress.k8s.aws/alb }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  ingressClassName: ingress-address-refused
  defaultBackend: { resource: { apiGroup: example.com, kind: Bucket, name: pages } }
