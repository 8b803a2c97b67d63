# web stays ready whatever its dependencies do, so a fault fails some requests instead of all of them.
# db keeps its data on worker-3, where booking keeps its log. A web pod there would leave dozens of evicted replacements.
load: {shop.local/: 90, shop.local/orders: 15, shop.local/cart: 1, shop.local/pay: 1}
placement:
  default/web: [worker-1, worker-2, worker-2, worker-4]
  default/cart: [worker-1, worker-4]
  default/pay: [worker-2, worker-4]
  default/db: [worker-3]
  default/booking: [worker-3]
  default/report: [worker-1]
images:
  - name: shop.local/v3/pay
    extends: shop.local/v2/pay
    tags: 3.0 3.1 3.2
    by_tag:
      "3.1": {files: {/etc/shop/LEAK_PER_SECOND: 1Mi}}
      "3.2": {files: {/etc/shop/LEAK_PER_SECOND: 1Mi}}
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: booking}
  data: {LOG_FILE: /var/log/booking/app.log, LOG_LEVEL: info}
  ---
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
            image: shop.local/v2/web:2.0
            envFrom: [{configMapRef: {name: shop}}]
            env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
            resources: {requests: {cpu: 200m, memory: 128Mi}, limits: {memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart, team: checkout}}
      spec:
        containers:
          - name: cart
            image: shop.local/v2/cart:2.0
            resources: {requests: {cpu: 150m, memory: 128Mi}, limits: {cpu: 500m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay, labels: {app: pay}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - name: pay
            image: shop.local/v3/pay:3.0
            resources: {requests: {cpu: 300m, memory: 128Mi}, limits: {cpu: 390m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: booking, labels: {app: booking}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: booking}}
    template:
      metadata: {labels: {app: booking, team: checkout}}
      spec:
        containers:
          - name: booking
            image: shop.local/v2/booking:2.0
            envFrom: [{configMapRef: {name: booking}}]
            env: [{name: PORT, value: "9090"}]
            volumeMounts: [{name: logs, mountPath: /var/log/booking}]
            resources: {requests: {cpu: 100m, memory: 128Mi, ephemeral-storage: 100Mi}, limits: {memory: 256Mi}}
            ports: [{containerPort: 9090}]
            readinessProbe: {httpGet: {path: /healthz, port: 9090}, periodSeconds: 5}
        nodeSelector: {kubernetes.io/hostname: worker-3}
        volumes: [{name: logs, hostPath: {path: /var/log/booking, type: DirectoryOrCreate}}]
  ---
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: housekeeping}
  spec:
    schedule: 0 3 * * 0
    concurrencyPolicy: Forbid
    jobTemplate:
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: housekeeping
                image: postgres:18
                command: [sh, -c, "psql -h db -U shop -c 'SELECT count(*) FROM orders'"]
                env: [{name: PGPASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
