# The shop with fewer web pods, less traffic, and a gift-wrapping app that has no CPU request.
load: {shop.local/: 160, shop.local/gift: 20}
placement:
  default/web: [worker-1, worker-2, worker-3, worker-4]
  default/gift: [worker-2, worker-4]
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
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: gift, labels: {app: gift}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: gift}}
    template:
      metadata: {labels: {app: gift}}
      spec:
        containers:
          - name: gift
            image: ghcr.io/shop/gift:1.0
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: gift, labels: {app: gift}}
  spec: {selector: {app: gift}, ports: [{port: 80, targetPort: 8080}]}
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
            - {path: /cart, pathType: Prefix, backend: {service: {name: cart, port: {number: 80}}}}
            - {path: /pay, pathType: Prefix, backend: {service: {name: pay, port: {number: 80}}}}
            - {path: /gift, pathType: Prefix, backend: {service: {name: gift, port: {number: 80}}}}
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
