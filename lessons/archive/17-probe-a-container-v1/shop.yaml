# The shop with two cart pods that have no probes and freeze while /tmp/freeze exists.
# The liveness probe of web depends on the database, which the last steps are about.
load: {shop.local/: 40, shop.local/orders: 5, shop.local/cart: 40}
placement:
  default/web: [worker-1, worker-2]
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: cart}
  data: {HANG_FILE: /tmp/freeze}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
    labels: {app: cart}
    # Without this, kubectl prints a long warning when the learner applies a file.
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
  spec:
    replicas: 2
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/v2/cart:2.0
            envFrom: [{configMapRef: {name: cart}}]
            resources: {requests: {cpu: 400m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    labels: {app: web}
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/v2/web:2.0
            envFrom: [{configMapRef: {name: shop}}]
            env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
            resources: {requests: {cpu: 400m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            livenessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5, initialDelaySeconds: 5}
