empty: true
images:
  - name: ghcr.io/shop/outlet
    base: alpine
    ports: 8080
    pages:
      "/*": {body: "${hostname}\n"}
manifests: |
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
            image: shop.local/web:1.4
            ports: [{containerPort: 8080}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports:
      - port: 80
        targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: site}
  spec:
    selector: {matchLabels: {app: site}}
    template:
      metadata: {labels: {app: site}}
      spec:
        containers:
          - name: site
            image: ghcr.io/shop/outlet:1.0
            ports: [{containerPort: 8080}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: site}
  spec:
    selector: {app: site}
    ports:
      - port: 80
        targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: api}
  spec:
    selector: {matchLabels: {app: api}}
    template:
      metadata: {labels: {app: api}}
      spec:
        containers:
          - name: api
            image: ghcr.io/shop/outlet:1.0
            ports: [{containerPort: 8080}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: api}
  spec:
    selector: {app: api}
    ports:
      - port: {port}
        targetPort: 8080
