apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pay}
spec:
  minAvailable: ___
  selector:
    matchLabels: {app: pay}
