empty: true
title: A small shop
controlPlane: [{zone: a}, {zone: b}, {zone: c}]
workers: [{zone: a}, {zone: b}, {zone: c}]
entryNodes: true
worker: {cpu: "4"}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: pay}
  spec: {selector: {app: pay}, ports: [{port: 80, targetPort: 8080}]}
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
            - {path: /pay, pathType: Prefix, backend: {service: {name: pay, port: {number: 80}}}}
