# The shop, with a StatefulSet whose headless Service doesn't exist yet. web stays ready without a database, so that it can show an error.
controlPlane: [{zone: a}]
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: db}
  data: {POSTGRES_USER: c2hvcA==, POSTGRES_PASSWORD: b3Blbi1zZXNhbWU=}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: schema}
  data:
    orders.sql: CREATE TABLE orders (id serial PRIMARY KEY, item text, customer text, placed_at timestamp DEFAULT now());
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: db, labels: {app: db}}
  spec: {selector: {app: db}, ports: [{port: 5432}]}
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db-pods
    replicas: 1
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
          - name: postgres
            image: postgres:18.0
            envFrom: [{secretRef: {name: db}}]
            readinessProbe: {tcpSocket: {port: 5432}, initialDelaySeconds: 5, periodSeconds: 5}
            volumeMounts:
              - {name: data, mountPath: /var/lib/postgresql}
              - {name: schema, mountPath: /docker-entrypoint-initdb.d}
        volumes: [{name: schema, configMap: {name: schema}}]
    volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/v2/web:2.0
            env:
              - {name: DB_HOST, value: db}
              - {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: POSTGRES_PASSWORD}}}
            resources: {requests: {cpu: 1, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}
            volumeMounts: [{name: settings, mountPath: /etc/shop}]
        volumes: [{name: settings, configMap: {name: shop}}]
