# The lab of shop.yaml, plus a broken version 2.1 that has no pods yet.
load: {shop.local/: 100, shop.local/orders: 0, shop.local/cart: 0, shop.local/pay: 0}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 3
    selector: {matchLabels: {app: web, track: stable}}
    template:
      metadata: {labels: {app: web, track: stable}}
      spec:
        containers:
          - name: web
            image: shop.local/v2/web:2.0
            env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
            envFrom: [{configMapRef: {name: shop}}]
            resources: {requests: {cpu: 400m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: canary
  spec:
    replicas: 0
    selector:
      matchLabels: {app: web, track: canary}
    template:
      metadata:
        labels: {app: web, track: canary}
      spec:
        containers:
        - name: web
          image: shop.local/v2/web:2.1
          envFrom:
          - configMapRef: {name: shop}
          env:
          - name: PAY_URL
            value: http://payments
          - name: DB_PASSWORD
            valueFrom:
              secretKeyRef: {name: db, key: password}
          resources:
            requests: {cpu: 400m, memory: 128Mi}
          ports:
          - containerPort: 8080
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
            periodSeconds: 5
