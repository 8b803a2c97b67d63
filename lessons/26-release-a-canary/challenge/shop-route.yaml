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
    - name: web
      port: 80
