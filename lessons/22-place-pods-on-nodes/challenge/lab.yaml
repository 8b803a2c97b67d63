empty: true
workers: [{zone: a}, {zone: a}, {zone: a}]
placement:
  kube-system/coredns: [worker-1, worker-1]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-1]
manifests: |
  # A pod without a CPU request would have no size in the picture.
  apiVersion: v1
  kind: LimitRange
  metadata: {name: default-request}
  spec: {limits: [{type: Container, defaultRequest: {cpu: 200m}}]}
