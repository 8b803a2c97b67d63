# The shop without its database, which the setup deploys from db.yaml.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
load:
  shop.local/: 0
  shop.local/orders: 5
placement:
  default/web: [worker-1]
  default/cart: [worker-1]
  default/pay: [worker-1]
  kube-system/coredns: [worker-1, worker-1]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-1]
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: db}
  data: {POSTGRES_USER: c2hvcA==, POSTGRES_PASSWORD: b3Blbi1zZXNhbWU=}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/v2/web:2.0
            env:
              - {name: CART_URL, value: "http://cart"}
              - {name: PAY_URL, value: "http://pay"}
              - {name: DB_HOST, value: db}
              - {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: POSTGRES_PASSWORD}}}
            resources: {requests: {cpu: 400m, memory: 128Mi}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart}
  spec:
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - {name: cart, image: "shop.local/v2/cart:2.0", resources: {requests: {cpu: 300m, memory: 128Mi}}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay}
  spec:
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - {name: pay, image: "shop.local/v2/pay:2.0", resources: {requests: {cpu: 500m, memory: 128Mi}}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec: {selector: {app: db}, ports: [{port: 5432}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: cart}
  spec: {selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
  ---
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
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
