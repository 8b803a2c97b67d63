topic: configuration
level: hard
kind: build
minutes: 12
lesson: grant-permissions
choices:
  ns: [travel, lodging, rentals]
  tools: [ops, tooling, automation]
  bot: [watchdog, medic, caretaker]
  app: [bookings, quotes, itinerary]
setup:
  - kubectl apply -f setup.yaml
  - kubectl -n {ns} create deployment {app} --image=nginx:1.27
  - kubectl -n {ns} create deployment payments --image=nginx:1.27
healthy: ["{tools}/{bot}", "{ns}/{app}"]
may_break:
  granted {tools} {bot}: The checks judge what the new account gets.
checks:
  identity:
    points: 2
    do:
      - kubectl -n {tools} delete pods --all
    expect: >-
      deployment("{tools}/{bot}").ready > 0 && pods("{tools}/{bot}").exists(p, p.ready)
      && object("Deployment", "{tools}/{bot}").spec.template.spec.serviceAccountName == "{bot}"
      && object("ServiceAccount", "{tools}/{bot}").exists
    within: 20s
    near:
      missing: '!object("ServiceAccount", "{tools}/{bot}").exists'
    values:
      accounts: objects("Pod", "", "{tools}").map(p, p.spec.serviceAccountName)
  pods:
    points: 2
    expect: >-
      ["get", "list", "watch"].all(v, can("system:serviceaccount:{tools}:{bot}", v, "pods", "{ns}"))
      && can("system:serviceaccount:{tools}:{bot}", "get", "pods/log", "{ns}")
    within: 1s
    values:
      verbs: '["get", "list", "watch"].filter(v, can("system:serviceaccount:{tools}:{bot}", v, "pods", "{ns}"))'
      logs: '["get"].filter(v, can("system:serviceaccount:{tools}:{bot}", v, "pods/log", "{ns}"))'
  deployment:
    points: 2
    do:
      - >-
        for name in {app} payments; do for verb in get patch; do
        kubectl -n {ns} auth can-i $verb deployments.apps/$name --as=system:serviceaccount:{tools}:{bot} -q
        && echo -n "$verb $name, "; done; done > allowed.txt
    expect: file("allowed.txt") == "get {app}, patch {app}, "
    within: 1s
    near:
      too-broad: file("allowed.txt").contains(" payments")
    values:
      allowed: >-
        ["get {app}", "patch {app}"].filter(each, file("allowed.txt").contains(each))
  nodes:
    points: 2
    expect: can("system:serviceaccount:{tools}:{bot}", "list", "nodes")
    within: 1s
    values:
      verbs: '["list"].filter(v, can("system:serviceaccount:{tools}:{bot}", v, "nodes"))'
  nothing-else:
    # Lists the account's rules in every namespace, as NAMESPACE:VERB:RESOURCE, and drops the expected ones.
    do:
      - >-
        for space in $(kubectl get namespaces -o jsonpath='{.items[*].metadata.name}'); do
        kubectl -n $space auth can-i --list --no-headers --as=system:serviceaccount:{tools}:{bot}
        | sed -E 's/\[[^]]*\] +\[[^]]*\] +\[//; s/\]//'
        | awk -v space=$space '/^[^ ]/ { for (i = 2; i <= NF; i++) print space ":" $i ":" $1 }'; done
        | grep -vE ':create:selfsubject|:clustertrustbundles|:list:nodes$'
        | grep -vE '^{ns}:((get|list|watch):pods(/log)?|(get|patch):deployments.apps)$' > extra.txt
    expect: file("extra.txt") == ""
    within: 1s
    near:
      extra: file("extra.txt") != ""
    values:
      extra: file("extra.txt")
solution:
  - kubectl -n {tools} create serviceaccount {bot}
  - kubectl -n {tools} set serviceaccount deployment {bot} {bot}
  - |
    kubectl apply -f - <<EOF
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: {bot}
      namespace: {ns}
    rules:
      - apiGroups: [""]
        resources: [pods]
        verbs: [get, list, watch]
      - apiGroups: [""]
        resources: [pods/log]
        verbs: [get]
      - apiGroups: [apps]
        resources: [deployments]
        resourceNames: [{app}]
        verbs: [get, patch]
    EOF
  - kubectl -n {ns} create rolebinding {bot} --role={bot} --serviceaccount={tools}:{bot}
  - kubectl create clusterrole list-nodes --verb=list --resource=nodes
  - kubectl create clusterrolebinding {bot} --clusterrole=list-nodes --serviceaccount={tools}:{bot}
  - kubectl -n {ns} auth can-i --list --as=system:serviceaccount:{tools}:{bot}
also:
  - - kubectl -n {tools} create sa {bot}
    - kubectl -n {tools} patch deployment {bot} -p '{"spec":{"template":{"spec":{"serviceAccountName":"{bot}"}}}}'
    - kubectl create clusterrole reader --verb=get,list,watch --resource=pods,pods/log
    - kubectl -n {ns} create rolebinding reader --clusterrole=reader --user=system:serviceaccount:{tools}:{bot}
    - kubectl -n {ns} create role restarter --verb=get,patch --resource=deployments --resource-name={app}
    - kubectl -n {ns} create rolebinding restarter --role=restarter --serviceaccount={tools}:{bot}
    - kubectl create clusterrole nodes --verb=list --resource=nodes
    - kubectl create clusterrolebinding nodes --clusterrole=nodes --serviceaccount={tools}:{bot}
partial:
  every-deployment:
    earns: [identity]
    do:
      - kubectl -n {tools} create sa {bot}
      - kubectl -n {tools} set serviceaccount deployment {bot} {bot}
      - kubectl -n {ns} create role restarter --verb=get,patch --resource=deployments
      - kubectl -n {ns} create rolebinding restarter --role=restarter --serviceaccount={tools}:{bot}
  cluster-admin:
    earns: []
    do:
      - kubectl create clusterrolebinding {bot} --clusterrole=cluster-admin --serviceaccount={tools}:{bot}
  every-namespace:
    earns: []
    do:
      - kubectl create clusterrole reader --verb=get,list,watch --resource=pods,pods/log
      - kubectl create clusterrolebinding reader --clusterrole=reader --serviceaccount={tools}:{bot}
  leftover-binding:
    earns: [nodes]
    do:
      - kubectl create clusterrole nodes --verb=list --resource=nodes
      - kubectl create clusterrolebinding typo --clusterrole=nodes --serviceaccount={tools}:nobody
      - kubectl create clusterrolebinding nodes --clusterrole=nodes --serviceaccount={tools}:{bot}
