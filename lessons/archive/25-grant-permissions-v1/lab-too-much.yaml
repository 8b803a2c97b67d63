# Jun may edit every namespace, and also has the view role in default.
load: {shop.local/: 20}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: test}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: jun-all}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jun}]
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: jun-view}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jun}]
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: deployer}
