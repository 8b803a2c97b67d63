apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cart}
spec:
  maxUnavailable: ___
  selector:
    matchLabels: {app: ___}
