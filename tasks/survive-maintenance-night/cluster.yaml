empty: true
title: A small shop
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}, {zone: a}]
entryNodes: true
images:
  - name: shop.local/search
    tags: "1.4"
    size: 40Mi
    base: debian
    ports: 8080
    startup_time: 90s
    stop_time: 2s
    pages:
      /: {title: Search, body: Welcome to the shop.}
      /ready: {body: ok, is_health_check: true}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: search}
  spec: {selector: {app: search}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: search, port: {number: 80}}}}
