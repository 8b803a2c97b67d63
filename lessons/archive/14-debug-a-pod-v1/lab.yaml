# pay has three mistakes, and each one stops its pod at a later stage.
load: {shop.local/: 20}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay, labels: {app: pay}}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - name: pay
            image: shop.local/v2/pay:v2.1
            env: [{name: PORT, value: http}]
            resources: {requests: {cpu: 700}}
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
