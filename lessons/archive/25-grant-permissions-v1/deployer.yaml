apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: release
rules:
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, ___]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: deployer
subjects:
- kind: ServiceAccount
  name: deployer
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: release
