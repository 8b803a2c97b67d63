# A cluster with customers and no shop. At the namespace's CPU limit, each of the chart's pods serves 26 requests per second.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
load: {helm.shop.local/: 65}
files:
  prod.yaml: |
    replicaCount: ___
    image:
      tag: ___
manifests: |
  apiVersion: v1
  kind: LimitRange
  metadata: {name: cpu}
  spec: {limits: [{type: Container, default: {cpu: 130m}}]}
