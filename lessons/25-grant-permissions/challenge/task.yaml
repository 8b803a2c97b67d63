topic: configuration
level: easy
kind: repair
minutes: 5
choices:
  bot: [shipper, courier]
  ns: [staging, preview, demo]
files: [release.yaml]
setup:
  - kubectl create namespace {ns}
  - kubectl create serviceaccount {bot}
  - kubectl -n {ns} create deployment site --image=nginx:1.27
  - kubectl create clusterrolebinding quick-fix --clusterrole=edit --serviceaccount=default:{bot}
healthy: ["{ns}/site"]
may_break:
  revoked {bot}: The bot can do too much.
  granted {bot} {ns}: The checks judge what it keeps there.
checks:
  releases:
    do: ["kubectl -n {ns} set image deployment/site nginx=nginx:1.27-alpine --as=system:serviceaccount:default:{bot}"]
    expect: >-
      deployment("{ns}/site").image == "nginx:1.27-alpine"
    within: 1s
    near:
      no-binding: objects("RoleBinding", "", "{ns}").size() == 0
      one-verb: '["get", "patch"].filter(v, can("system:serviceaccount:default:{bot}", v, "deployments", "{ns}")).size() == 1'
      wrong-account: >-
        objects("RoleBinding", "", "{ns}").exists(b, has(b.subjects) && b.subjects.exists(s,
        s.kind == "ServiceAccount" && s.name == "{bot}" && (!("namespace" in s) || s["namespace"] == "{ns}")))
  minimal:
    points: 2
    # Lists the bot's rules as VERB:RESOURCE, and drops the expected ones and those that everyone has.
    do:
      - >-
        kubectl -n {ns} auth can-i --list --no-headers --as=system:serviceaccount:default:{bot}
        | sed -E 's/\[[^]]*\] +\[[^]]*\] +\[//; s/\]//'
        | awk '/^[^ ]/ { for (i = 2; i <= NF; i++) print $i ":" $1 }'
        | grep -vE ':selfsubject|:clustertrustbundles|^(get|patch):deployments(.apps)?$' | head -1 | tr : ' ' > extra.txt
    expect: file("extra.txt") == ""
    within: 1s
    near:
      inherited: object("ClusterRoleBinding", "quick-fix").roleRef.name == "edit"
    values: {extra: 'file("extra.txt")'}
  confined:
    points: 2
    expect: >-
      !["default", "kube-system"].exists(n, ["pods", "deployments", "secrets"].exists(r,
      ["get", "list", "patch", "delete"].exists(v, can("system:serviceaccount:default:{bot}", v, r, n))))
    within: 1s
result:
  checks: [confined]
  measure: objects("Namespace").filter(n, can("system:serviceaccount:default:{bot}", "get", "secrets", n.metadata.name)).size()
solution:
  - &revoke kubectl delete clusterrolebinding quick-fix
  - &role |
    kubectl apply -f - <<EOF
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: release
      namespace: {ns}
    rules:
    - apiGroups: [apps]
      resources: [deployments]
      verbs: [get, patch]
    EOF
  - &bind kubectl -n {ns} create rolebinding release --role=release --serviceaccount=default:{bot}
also:
  - - *revoke
    - kubectl create clusterrole release --verb=get,patch --resource=deployments
    - kubectl -n {ns} create rolebinding release --clusterrole=release --user=system:serviceaccount:default:{bot}
partial:
  only-adds-a-role:
    earns: []
    says: {minimal: inherited}
    do: [*role, *bind]
  the-account-in-the-wrong-namespace:
    earns: []
    says: {releases: wrong-account}
    do: [*revoke, *role, "kubectl -n {ns} create rolebinding release --role=release --serviceaccount={ns}:{bot}"]
  edit-in-one-namespace:
    earns: [confined]
    do: [*revoke, "kubectl -n {ns} create rolebinding release --clusterrole=edit --serviceaccount=default:{bot}"]
