# One small app, and the Binding that the learner sends in the scheduler's place.
empty: true
workers: [{zone: a}, {zone: a}]
placement: {}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - {name: web, image: "nginx:1.27"}
files:
  binding.yaml: |
    apiVersion: v1
    kind: Binding
    metadata:
      name: POD
    target:
      name: NODE
