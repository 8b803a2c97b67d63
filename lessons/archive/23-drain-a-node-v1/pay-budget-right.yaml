apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pay}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: pay}
