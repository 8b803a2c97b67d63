# web gets all of its settings as variables, which leaves /etc/shop free for the lesson.
# mail can't start until the learner creates its ConfigMap.
load: {shop.local/: 20, shop.local/orders: 5}
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: db-login}
  data: {DB_PASSWORD: b3Blbi1zZXNhbWU=}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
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
              - secretRef: {name: db-login}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: mail}
  spec:
    selector: {matchLabels: {app: mail}}
    template:
      metadata: {labels: {app: mail}}
      spec:
        containers:
          - name: mail
            image: busybox:1.37
            command: [sleep, infinity]
            env: [{name: SUBJECT, valueFrom: {configMapKeyRef: {name: sale, key: BANNER}}}]
