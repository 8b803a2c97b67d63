# Three pods take the place of the web Deployment. Each one gets the banner in a different way.
load: {shop.local/: 20, shop.local/orders: 5}
placement:
  default/web: []
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: db-login}
  data: {DB_PASSWORD: b3Blbi1zZXNhbWU=}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: sale}
  data: {BANNER: 70% OFF}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 0
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: web, image: "shop.local/v2/web:2.0"}]}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-a, labels: {app: web}}
  spec:
    containers:
      - name: web
        image: shop.local/v2/web:2.0
        envFrom: [{configMapRef: {name: shop}}, {secretRef: {name: db-login}}]
        env: [{name: BANNER, valueFrom: {configMapKeyRef: {name: sale, key: BANNER}}}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-b, labels: {app: web}}
  spec:
    containers:
      - name: web
        image: shop.local/v2/web:2.0
        envFrom: [{configMapRef: {name: shop}}, {secretRef: {name: db-login}}]
        volumeMounts: [{name: settings, mountPath: /etc/shop}]
    volumes: [{name: settings, configMap: {name: sale}}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-c, labels: {app: web}}
  spec:
    containers:
      - name: web
        image: shop.local/v2/web:2.0
        envFrom: [{configMapRef: {name: shop}}, {secretRef: {name: db-login}}]
        volumeMounts: [{name: settings, mountPath: /etc/shop/BANNER, subPath: BANNER}]
    volumes: [{name: settings, configMap: {name: sale}}]
