# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 25
minutes: 14
picture: grant-permissions
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
figures: [permissions jun default test]
earned: [namespace, rbac, role, clusterrole, rolebinding, clusterrolebinding, serviceaccount, least-privilege]
links:
  - reference/access-authn-authz/rbac
  - concepts/security/rbac-good-practices
  - concepts/security/service-accounts

steps:
  - id: new-user
    figures: [permissions jun default test later]
    recall: {first: true, right: b, about: restrict-network-traffic/namespaces/say}
    say: {light: [subject]}
    predict:
      right: c
      outcomes:
        a: 'can("jun", "delete", "pods")'
        b: 'can("jun", "list", "pods") && !can("jun", "delete", "pods")'
        c: '!can("jun", "list", "pods")'
    do: {terminal: kubectl get pods --as jun}
    after: {light: [namespace/default]}

  - id: role
    say: {light: [namespace/default]}
    do:
      control: editor role.yaml
      line: "verbs:"
      goal: >-
        object("Role", "pod-reader").rules.exists(r, "pods" in r.resources && "list" in r.verbs && "" in r.apiGroups)
      near:
        edited: >-
          objects("Role").size() > 0 && !objects("Role").exists(o, o.metadata.name == "pod-reader" && has(o.rules)
          && o.rules.exists(r, "pods" in r.resources && "list" in r.verbs && "" in r.apiGroups))
      solution: [kubectl apply -f role.yaml]
      also:
        - ["kubectl create role pod-reader --verb=get,list --resource=pods"]
      half:
        edited: [kubectl create role pod-reader --verb=get --resource=pods]
    after: {light: [roles]}

  - id: bind
    do:
      control: terminal
      holds: 1s
      goal: 'can("jun", "list", "pods") && !can("jun", "list", "pods", "test") && !can("jun", "delete", "deployments")'
      retry: 'object("RoleBinding", "jun-read").exists && !can("jun", "list", "pods")'
      near:
        mistyped: 'objects("RoleBinding").size() > 0 && !can("jun", "list", "pods")'
        too-much: 'can("jun", "list", "pods", "test") || can("jun", "delete", "deployments")'
      solution: [kubectl create rolebinding jun-read --role=pod-reader --user=jun]
      also:
        - [kubectl create rolebinding readers --role=pod-reader --user=jun --user=mina]
      half:
        mistyped: [kubectl create rolebinding jun-read --role=pod-reader --user=Jun]
        too-much: [kubectl create clusterrolebinding jun-read --clusterrole=view --user=jun]
    after: {light: [bindings]}

  - id: cluster-role
    say: {light: [namespace/test]}
    predict:
      right: b
      outcomes:
        a: 'can("jun", "delete", "deployments")'
        b: 'can("jun", "delete", "deployments", "test") && !can("jun", "delete", "deployments")'
        c: '!can("jun", "delete", "deployments", "test")'
    do:
      control: terminal
      goal: 'can("jun", "delete", "deployments", "test") && !can("jun", "delete", "deployments")'
      retry: 'can("jun", "delete", "deployments")'
      near:
        live-shop: 'can("jun", "delete", "deployments")'
      solution: [kubectl create rolebinding jun-edit --clusterrole=edit --user=jun -n test]
      also:
        - [kubectl -n test create rolebinding editors --user jun --clusterrole edit]
      half:
        live-shop: [kubectl create rolebinding jun-edit --clusterrole=edit --user=jun]
    after: {light: [namespace/test]}

  - id: everywhere
    say: {}
    run:
      acts:
        - kubectl delete rolebindings --all
        - kubectl delete rolebindings --all -n test
        - kubectl create clusterrolebinding jun-all --clusterrole=edit --user=jun
      for: 2s
    after: {light: [namespace/default]}

  - id: protect
    figures: [permissions jun default test, browser http://shop.local/ compact]
    say: {light: [namespace/default]}
    predict:
      right: a
      outcomes:
        a: '!deployment("pay").exists'
        b: 'deployment("pay").exists && can("jun", "list", "pods")'
        c: 'deployment("pay").exists && !can("jun", "list", "pods")'
    do:
      control: terminal
      draft: kubectl create rolebinding jun-view --clusterrole=view --user=jun
      goal: >-
        objects("RoleBinding").exists(b, b.roleRef.name == "view" && has(b.subjects) && b.subjects.exists(s, s.name == "jun"))
        && can("jun", "delete", "deployments")
      retry: '!can("jun", "delete", "deployments")'
      near:
        removed: '!can("jun", "delete", "deployments")'
      solution: [kubectl create rolebinding jun-view --clusterrole=view --user=jun]
      also:
        - [kubectl -n default create rolebinding viewers --user jun --clusterrole view]
      half:
        removed: [kubectl delete clusterrolebinding jun-all]
    run:
      acts: [kubectl delete deployment pay --as jun]
      for: 10s
      speed: 2
    after: {light: [namespace/default]}

  - id: summary
    debrief: [new-user, cluster-role, protect]
    rule: {about: summary/rule}

  - id: revoke
    start: new
    lab: {scenario: shop-v2, adds: ./lab-too-much.yaml, control_plane: 1}
    do:
      control: terminal
      goal: >-
        can("jun", "patch", "deployments", "test") && can("jun", "list", "pods")
        && !can("jun", "delete", "deployments") && !can("jun", "patch", "deployments")
      retry: '!object("RoleBinding", "jun-view").exists && !can("jun", "list", "pods")'
      near:
        still: 'can("jun", "delete", "deployments") && objects("RoleBinding").size() + objects("RoleBinding", "", "test").size() > 1'
        no-test: '!can("jun", "patch", "deployments", "test") && can("jun", "list", "pods") && !can("jun", "delete", "deployments")'
        no-view: '!can("jun", "list", "pods")'
      slips: {rejected: kubectl create rolebinding}
      solution:
        - kubectl create rolebinding jun-edit --clusterrole=edit --user=jun -n test
        - kubectl delete clusterrolebinding jun-all
      also:
        - - kubectl delete clusterrolebinding jun-all
          - kubectl create rolebinding jun-admin --clusterrole=admin --user=jun -n test
      half:
        still: [kubectl create rolebinding jun-edit --clusterrole=edit --user=jun -n test]
        no-test: [kubectl delete clusterrolebinding jun-all]
        no-view: [kubectl delete clusterrolebinding jun-all, kubectl delete rolebinding jun-view]
        rejected: [kubectl create rolebinding jun-view --clusterrole=edit --user=jun]
    after: {light: [namespace/default]}

  - id: check
    do: {terminal: kubectl auth can-i delete deployments --as jun}
    after: {light: [namespace/default]}

  - id: account
    figures: ["permissions default:deployer default test later"]
    say: {light: [subject]}
    predict:
      right: b
      outcomes:
        a: 'can("system:serviceaccount:default:deployer", "patch", "deployments", "test")'
        b: '!can("system:serviceaccount:default:deployer", "patch", "deployments")'
        c: >-
          can("system:serviceaccount:default:deployer", "patch", "deployments")
          && !can("system:serviceaccount:default:deployer", "patch", "deployments", "test")
    do: {terminal: "kubectl auth can-i patch deployments --as system:serviceaccount:default:deployer"}
    after: {light: [bindings]}

  - id: release
    figures: ["permissions default:deployer default test", browser http://shop.local/ compact]
    do:
      control: editor deployer.yaml
      line: ___
      goal: >-
        can("system:serviceaccount:default:deployer", "patch", "deployments")
        && can("system:serviceaccount:default:deployer", "get", "deployments")
        && !can("system:serviceaccount:default:deployer", "delete", "deployments")
      near:
        too-much: 'can("system:serviceaccount:default:deployer", "delete", "deployments")'
        too-little: >-
          object("Role", "release").exists && !can("system:serviceaccount:default:deployer", "delete", "deployments")
          && !(can("system:serviceaccount:default:deployer", "patch", "deployments")
          && can("system:serviceaccount:default:deployer", "get", "deployments"))
      solution: [kubectl apply -f deployer-right.yaml]
      also:
        - - kubectl create role release --verb=get,list,patch --resource=deployments
          - kubectl create rolebinding deployer --role=release --serviceaccount=default:deployer
      half:
        too-much: ["kubectl create rolebinding deployer --clusterrole=edit --serviceaccount=default:deployer"]
        too-little: [kubectl apply -f deployer.yaml]
    run:
      acts: ["kubectl set image deploy/web web=shop.local/v2/web:2.1 --as system:serviceaccount:default:deployer"]
      until: 'pods("web").size() > 0 && pods("web").all(p, p.ready && p.image.endsWith(":2.1"))'
      limit: 3m
      speed: 8
    after: {light: [browser]}
    simplified: {}
