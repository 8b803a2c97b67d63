apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
  - name: public
  hostnames: [shop.local]
  rules:
  - backendRefs:
    - name: web-stable
      port: 80
      weight: 9
    - name: web-canary
      port: 80
      weight: 0
