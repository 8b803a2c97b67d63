# The shop after the sale, with light traffic.
load:
  shop.local/: 120
  shop.local/cart: 45
  shop.local/pay: 12
images:
  - {name: shop.local/search, base: alpine, ports: 8080}
files:
  preview.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
    name: preview
    labels:
    app: preview
    spec:
      containers:
        - name: catalog
          image: shop.local/catalog:1.0
  search.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: search
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: search
      template:
        metadata:
          labels:
            app: search
        spec:
          containers:
            ___
  catalog.yaml: |
    apiVersion: ___
    kind: ___
    metadata:
      ___
    spec:
      replicas: ___
      selector:
        ___
      template:
        ___
# Without the annotation, kubectl apply would print a long warning.
manifests: |
  # The picture draws a pod as wide as its request, and the learner's manifests set none.
  apiVersion: v1
  kind: LimitRange
  metadata: {name: defaults}
  spec: {limits: [{type: Container, defaultRequest: {cpu: 300m}}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
    labels: {app: cart}
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"cart","namespace":"default"},"spec":{"replicas":4,"selector":{"matchLabels":{"app":"cart"}},"template":{"metadata":{"labels":{"app":"cart"}},"spec":{"containers":[{"image":"shop.local/cart:1.4","name":"cart"}]}}}}
  spec:
    replicas: 4
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/cart:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
