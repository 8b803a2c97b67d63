# The test pod shares one label with the app, and the caller shares the other.
empty: true
images:
  - name: ghcr.io/shop/{app}
    base: alpine
    ports: {port}
    pages:
      "/*": {body: ok}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector: {matchLabels: {app: "{app}"}}
    template:
      metadata: {labels: {app: "{app}", env: "{env}"}}
      spec:
        containers:
          - name: {app}
            image: ghcr.io/shop/{app}:1.0
            ports:
              - containerPort: {port}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: "{app}-test", labels: {app: "{app}", env: test}}
  spec:
    containers:
      - name: {app}
        image: ghcr.io/shop/{app}:1.0
        ports:
          - containerPort: {port}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web, env: "{env}"}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            ports: [{containerPort: 8080}]
