# The shop with three cart pods. The rollout limits are numbers, so that sliders can show them.
load: {shop.local/: 120, shop.local/cart: 45, shop.local/pay: 12}
placement: {default/cart: [worker-1, worker-3, worker-4]}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart}
  spec:
    replicas: 3
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - image: shop.local/cart:1.4
            name: cart
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
