# The default shop, with a file for `pay`. The pool lets a script power on whichever worker is off.
workers: [{zone: a, pool: shop}, {zone: b, pool: shop}, {zone: a, pool: shop}, {zone: b, pool: shop}]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: pay
    labels: {app: pay}
    # Without this, the learner's first `kubectl apply` would print a long warning.
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
  spec:
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - name: pay
            image: shop.local/pay:1.4
            resources: {requests: {cpu: 250m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
files:
  pay.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: pay
    spec:
      selector:
        matchLabels: {app: pay}
      template:
        metadata:
          labels: {app: pay}
        spec:
          containers:
            - name: pay
              image: shop.local/pay:1.4
          tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: ___
