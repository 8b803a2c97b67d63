apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pay}
spec:
