# The shop without web, which the learner deploys from these files. Its CPU limit lets a web pod serve 30 requests/s.
empty: true
load: {shop.local/: 15}
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop.local/v2/web:2.0
              resources:
                limits: {cpu: 150m}
                requests:
                  memory: 128Mi
              readinessProbe:
                httpGet: {path: /ready, port: 8080}
                periodSeconds: 5
              envFrom:
                - configMapRef: {name: shop}
                - secretRef: {name: db}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: {app: web}
      ports:
        - {port: 80, targetPort: 8080}
  base/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: web
              image: shop.local/v2/web:2.0
              readinessProbe:
                httpGet: {path: /ready, port: 8080}
                periodSeconds: 5
              envFrom:
                - configMapRef: {name: shop}
                - secretRef: {name: db}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: {app: web}
      ports:
        - {port: 80, targetPort: 8080}
  base/kustomization.yaml: |
    resources:
      - web.yaml
  production/kustomization.yaml: |
    resources:
      - ../base
    replicas:
      - name: web
        count: 4
  staging/kustomization.yaml: |
    resources:
      - ../base
    namespace: staging
    images:
      - name: shop.local/v2/web
        newTag: "___"
manifests: |
  # A pod without a CPU request would have no size in the picture.
  apiVersion: v1
  kind: LimitRange
  metadata: {name: default-request}
  spec: {limits: [{type: Container, defaultRequest: {cpu: 400m}}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart}
  spec:
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers: [{name: cart, image: "shop.local/v2/cart:2.0", resources: {requests: {cpu: 700m}}}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: cart}
  spec: {selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay}
  spec:
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers: [{name: pay, image: "shop.local/v2/pay:2.0", resources: {requests: {cpu: 700m}}}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: pay}
  spec: {selector: {app: pay}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: db}
  spec:
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
          - name: postgres
            image: postgres:18
            env:
              - {name: POSTGRES_USER, value: shop}
              - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: DB_PASSWORD}}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec: {selector: {app: db}, ports: [{port: 5432}]}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: shop}
  data: {CART_URL: "http://cart", PAY_URL: "http://pay", DB_HOST: db}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: db}
  data: {DB_PASSWORD: b3Blbi1zZXNhbWU=}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: staging}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: shop, namespace: staging}
  data: {CART_URL: "http://cart.default", PAY_URL: "http://pay.default", DB_HOST: db.default}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: db, namespace: staging}
  data: {DB_PASSWORD: b3Blbi1zZXNhbWU=}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop, namespace: staging}
  spec:
    ingressClassName: nginx
    rules:
      - host: staging.shop.local
        http:
          paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]
