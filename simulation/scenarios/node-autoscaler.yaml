# The shop with the node autoscaler turned on. It starts at its minimum size, so nothing happens until pods don't fit.
extends: default
title: Node autoscaling
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: cluster-autoscaler, namespace: kube-system}
  data: {min-nodes: "4", max-nodes: "8"}
