# Jun may edit every namespace, and also has the view role in default. Mina may edit test.
# The binding for the bot names a ServiceAccount in the wrong namespace.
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
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: release, namespace: test}
  rules: [{apiGroups: [apps], resources: [deployments], verbs: [get, patch]}]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: bot, namespace: test}
  subjects: [{kind: ServiceAccount, name: deployer, namespace: test}]
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: release}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: mina-edit, namespace: test}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mina}]
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
