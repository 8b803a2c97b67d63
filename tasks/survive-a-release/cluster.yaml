empty: true
title: A small shop
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
images:
  - name: shop.local/checkout
    tags: "1.4"
    size: 40Mi
    base: debian
    ports: 8080
    startup_time: 20s
    pages:
      /: {title: Checkout, body: Welcome to the shop.}
      /ready: {body: ok, is_health_check: true}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: checkout}
  spec: {selector: {app: checkout}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
    annotations: {nginx.ingress.kubernetes.io/proxy-next-upstream: "off"}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: checkout, port: {number: 80}}}}
