apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pod-reader
  namespace: ___
rules:
- apiGroups: [""]  # The core API group.
  resources: [pods]
  verbs: [get, list]
