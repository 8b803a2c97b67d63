# The rush needs four of the chart's pods. A stalled rollout leaves at least that many.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
manifests: |
  apiVersion: v1
  kind: LimitRange
  metadata: {name: cpu}
  spec: {limits: [{type: Container, default: {cpu: 130m}}]}
