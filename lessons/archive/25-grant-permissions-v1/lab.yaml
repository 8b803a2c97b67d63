# The live shop is in the namespace default, and test is for experiments.
load: {shop.local/: 20}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: test}
