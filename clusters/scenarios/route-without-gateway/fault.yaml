apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: cart }
spec:
  parentRefs: [{ name: pubilc }]
  rules: [{ backendRefs: [{ name: cart, port: 80 }] }]
