apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: edge
  rules:
    - host: shop.example
      http:
        paths: [{ path: /cart, pathType: Prefix, backend: { service: { name: crat, port: { number: 80 } } } }]
