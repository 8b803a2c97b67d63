# A cluster with customers and no shop. Each of the chart's pods serves 26 requests per second.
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
