# Only web, so that the workers have room for the peak.
empty: true
load: {shop.local/: 160}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 4
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web, labels: {app: web}}
  spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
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
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
