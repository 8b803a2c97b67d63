# A ReplicaSet without a Deployment, so that its pods need only one label.
empty: true
workers: [{zone: a}, {zone: a}]
placement: {}
manifests: |
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - {name: web, image: "nginx:1.27"}
