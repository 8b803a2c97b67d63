# The control plane is in a third zone, and the entry nodes are in none, so that only the apps fail.
empty: true
controlPlane: [{zone: c}]
workers: [{zone: a}, {zone: a}, {zone: b}, {zone: b}]
entryNodes: true
load: {shop.local/orders: 20}
placement:
  default/web: [worker-2, worker-3]
  default/db: [worker-1]
manifests: |
  # The shop's image calls cart and pay. They run on an entry node, out of the picture and of every failure.
  apiVersion: v1
  kind: Namespace
  metadata: {name: backend}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: cart, namespace: backend, labels: {app: cart}}
  spec: {nodeName: entry-1, containers: [{name: cart, image: "shop.local/v2/cart:2.0"}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: cart, namespace: backend}
  spec: {selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: pay, namespace: backend, labels: {app: pay}}
  spec: {nodeName: entry-1, containers: [{name: pay, image: "shop.local/v2/pay:2.0"}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: pay, namespace: backend}
  spec: {selector: {app: pay}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: schema}
  data:
    orders.sql: CREATE TABLE orders (id serial PRIMARY KEY, item text, customer text, placed_at timestamp DEFAULT now());
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: orders}
  spec: {storageClassName: zonal-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: db
  spec:
    replicas: 1
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        containers:
          - name: db
            image: postgres:18
            env: [{name: POSTGRES_USER, value: shop}, {name: POSTGRES_PASSWORD, value: open-sesame}]
            readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
            volumeMounts: [{name: data, mountPath: /var/lib/postgresql}, {name: schema, mountPath: /docker-entrypoint-initdb.d}]
            resources:
              requests: {cpu: 500m}
        volumes: [{name: data, persistentVolumeClaim: {claimName: orders}}, {name: schema, configMap: {name: schema}}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec: {selector: {app: db}, ports: [{port: 5432}]}
  ---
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
            env:
              - {name: DB_HOST, value: db}
              - {name: DB_PASSWORD, value: open-sesame}
              - {name: CART_URL, value: "http://cart.backend"}
              - {name: PAY_URL, value: "http://pay.backend"}
            resources:
              requests: {cpu: 500m}
            readinessProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
