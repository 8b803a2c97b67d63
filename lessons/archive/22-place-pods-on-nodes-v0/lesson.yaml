# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 22
minutes: 15
picture: place-pods-on-nodes
lab: {scenario: shop-v2, adds: ./three-workers.yaml, control_plane: 1}
figures: [placement pay]
earned: [pod, worker, deployment, scheduler, label, evicted, taint, toleration, noschedule, noexecute, node-selector]
links:
  - concepts/scheduling-eviction/taint-and-toleration
  - concepts/scheduling-eviction/assign-pod-node
  - concepts/workloads/controllers/daemonset
controls:
  label:
    kind: switch
    each: machines("worker").map(m, m.name)
    value: machines("worker").map(m, objects("Node", "dedicated=pay").exists(n, n.metadata.name == m.name))
    runs:
      on: ["kubectl label node {item} dedicated=pay --overwrite"]
      off: ["kubectl label node {item} dedicated-"]

steps:
  - id: reserve
    figures: [placement]
    recall: {first: true, right: c, about: who-decides-who-works/cluster/say}
    say: {light: [worker-3, pod/pay]}

  - id: taint
    figures: [placement, traffic small web cart]
    say: {light: [worker-3]}
    predict:
      right: c
      outcomes:
        a: 'node("worker-3").pods == 0 && pods("cart").all(p, p.age > 500)'
        b: 'node("worker-3").pods == 0 && pods("cart").all(p, p.age <= 500)'
        c: 'node("worker-3").pods == 3 && answers("cart")'
        d: 'node("worker-3").pods == 3 && !answers("cart")'
    do:
      control: terminal
      draft: kubectl taint node worker-3 dedicated=pay:NoSchedule
      goal: 'object("Node", "worker-3").spec.taints.map(t, t.effect) == ["NoSchedule"]'
      retry: &evicting 'object("Node", "worker-3").spec.taints.exists(t, t.effect != "NoSchedule")'
      near:
        effect: *evicting
      solution: ["kubectl taint node worker-3 dedicated=pay:NoSchedule"]
      also:
        - ["kubectl taint nodes -l kubernetes.io/hostname=worker-3 dedicated=pay:NoSchedule"]
      half:
        effect: ["kubectl taint node worker-3 dedicated=pay:NoExecute"]
    run:
      acts: [kubectl scale deployment web --replicas=5]
      for: 10m
      speed: 100
    after: {light: [taint]}

  - id: evict
    start: first
    figures: [placement, browser http://shop.local/ compact]
    do:
      control: terminal
      commands:
        - kubectl taint node worker-3 dedicated=pay:PreferNoSchedule
        - kubectl taint node worker-3 dedicated=pay:NoExecute
      goal: >-
        object("Node", "worker-3").spec.taints.exists(t, t.effect == "NoExecute")
        && object("Node", "worker-3").spec.taints.all(t, t.key == "dedicated" && t.value == "pay")
      retry: &other-taint >-
        objects("Node", "!node-role.kubernetes.io/control-plane").exists(n, has(n.spec.taints) && n.spec.taints.exists(t,
        n.metadata.name != "worker-3" || t.key != "dedicated" || !has(t.value) || t.value != "pay"))
      near:
        other: *other-taint
        weak: 'object("Node", "worker-3").spec.taints.all(t, t.effect != "NoExecute")'
      solution: ["kubectl taint node worker-3 dedicated=pay:NoExecute"]
      also:
        - ["kubectl taint node worker-3 dedicated=pay:NoSchedule", "kubectl taint node worker-3 dedicated=pay:NoExecute"]
      half:
        other: ["kubectl taint node worker-2 dedicated=pay:NoExecute"]
        weak: ["kubectl taint node worker-3 dedicated=pay:PreferNoSchedule"]
    run:
      # Removes any weaker taint that the learner tried first.
      acts:
        - >-
          kubectl patch node worker-3 -p '{"spec":{"taints":[{"key":"dedicated","value":"pay","effect":"NoExecute"}]}}'
      until: 'seconds() > 3 && pods("cart").all(p, p.ready) && pods("web").all(p, p.ready) && answers("shop.local/")'
      limit: 2m
      speed: 1
      stops:
        - id: cleared
          when: 'node("worker-3").pods == 0 && failing("shop.local/") > 0'
          holds: 1s
          light: [pod/cart, browser]
    after: {light: [worker-3]}

  - id: tolerate
    say: {light: [taint]}
    predict:
      right: c
      outcomes:
        a: 'pods("pay").all(p, p.node == "worker-3")'
        b: 'pods("pay").all(p, p.node != "worker-3")'
        c: 'pods("pay").exists(p, p.node == "worker-3") && pods("pay").exists(p, p.node != "worker-3")'
    do:
      control: editor toleration.yaml
      line: ___
      goal: >-
        object("Deployment", "pay").spec.template.spec.tolerations.exists(t,
        (!has(t.key) || t.key == "dedicated") && (has(t.value) ? t.value == "pay" : t.operator == "Exists")
        && (!has(t.effect) || t.effect == "NoExecute"))
      near:
        mismatch: 'object("Deployment", "pay").spec.template.spec.tolerations.size() > 0'
      solution: [kubectl apply -f toleration-right.yaml]
      also:
        - ["kubectl patch deployment pay -p '{\"spec\":{\"replicas\":3,\"template\":{\"spec\":{\"tolerations\":[{\"operator\":\"Exists\"}]}}}}'"]
      half:
        mismatch: ["kubectl patch deployment pay -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"dedicated\",\"value\":\"web\"}]}}}}'"]
    run:
      until: >-
        seconds() > 3 && deployment("pay").updated == pods("pay").size() && pods("pay").all(p, p.ready) && answers("shop.local/")
      limit: 2m
      speed: 4
    after: {light: [rules, taint]}

  - id: select
    figures: [placement pay, browser http://shop.local/ compact]
    say: {light: [rules]}
    predict:
      right: b
      outcomes:
        a: 'pods("pay").all(p, p.node == "worker-3")'
        b: 'pods("pay").all(p, p.node == "")'
        c: 'pods("pay").exists(p, p.node == "worker-1" || p.node == "worker-2")'
    do:
      control: editor selector.yaml
      line: nodeSelector
      # With the default strategy, the old pods would hide the mistake.
      goal: >-
        object("Deployment", "pay").spec.template.spec.nodeSelector.dedicated == "pay"
        && object("Deployment", "pay").spec.strategy.rollingUpdate.maxUnavailable == "100%"
      near:
        edited: 'has(object("Deployment", "pay").spec.template.spec.nodeSelector)'
      solution: [kubectl apply -f selector.yaml]
      also:
        - [kubectl replace -f selector.yaml]
      half:
        edited: ["kubectl patch deployment pay -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"app\":\"pay\"}}}}}'"]
    run: {for: 15s, speed: 3}
    after: {light: [queue, browser]}

  - id: label
    controls: [label]
    figures: [placement pay, browser http://shop.local/ compact]
    explanations: always
    do:
      control: terminal
      goal: 'pods("pay").exists(p, p.node != "") && objects("Node", "dedicated=pay").map(n, n.metadata.name) == ["worker-3"]'
      retry: &other-node 'pods("pay").exists(p, p.node == "worker-1" || p.node == "worker-2")'
      speed: 2
      near:
        elsewhere: *other-node
        different: 'objects("Node", "dedicated,dedicated!=pay").size() + objects("Node", "app").size() > 0'
        pods: 'objects("Pod", "dedicated").size() > 0'
      solution: [kubectl label node worker-3 dedicated=pay]
      also:
        - [kubectl label node worker-3 dedicated=web, kubectl label node worker-3 dedicated=pay --overwrite]
      half:
        elsewhere: [kubectl label node worker-2 dedicated=pay]
        different: [kubectl label node worker-3 dedicated=web]
        pods: [kubectl label pods -l app=pay dedicated=pay]
    run: {until: 'seconds() > 3 && deployment("pay").updated == pods("pay").size() && pods("pay").all(p, p.ready) && answers("shop.local/")', limit: 2m, speed: 2}
    after: {light: [label, taint]}

  - id: told
    debrief: [taint, tolerate, select]
    rule: {about: told/rule}

  - id: outage
    figures: [placement pay, browser http://shop.local/ compact]
    explanations: always
    do:
      control: power worker-3
      goal: '!machine("worker-3").on'
      solution: [power-off worker-3]
      also:
        - [shut-down worker-3, wait 60s]
      half:
        cordon: [kubectl cordon worker-3]
    run:
      until: 'pods("pay").filter(p, p.node == "" && p.age > 5).size() == deployment("pay").replicas'
      limit: 10m
      speed: 60
    after: {light: [queue]}

  - id: prefer
    figures: [placement pay, browser http://shop.local/ compact]
    explanations: always
    say: {light: [rules]}
    do:
      control: editor affinity.yaml
      line: ___
      goal: >-
        !has(object("Deployment", "pay").spec.template.spec.nodeSelector)
        && object("Deployment", "pay").spec.template.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.exists(r,
        r.preference.matchExpressions.exists(e, e.key == "dedicated"))
      near:
        key: >-
          object("Deployment", "pay").spec.template.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.all(r,
          r.preference.matchExpressions.all(e, e.key != "dedicated"))
        strict: 'has(object("Deployment", "pay").spec.template.spec.affinity)'
      solution: [kubectl apply -f affinity-right.yaml]
      also:
        - [kubectl apply -f toleration-right.yaml, kubectl apply -f affinity-right.yaml]
      half:
        key:
          - >-
            kubectl patch deployment pay -p
            '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"preference":{"matchExpressions":[{"key":"pay","operator":"Exists"}]}}]}}}}}}'
        strict:
          - >-
            kubectl patch deployment pay -p
            '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"dedicated","operator":"Exists"}]}]}}}}}}}'
    run:
      until: 'deployment("pay").ready == deployment("pay").replicas && answers("shop.local/")'
      limit: 2m
      speed: 4
    after: {light: [rules, browser]}

  - id: back
    explanations: always
    predict:
      right: a
      outcomes:
        a: 'pods("pay").all(p, p.node != "worker-3")'
        b: 'pods("pay").all(p, p.node == "worker-3")'
        c: 'pods("pay").exists(p, p.node == "worker-3") && pods("pay").exists(p, p.node != "worker-3")'
    run:
      acts: [power-on worker-3]
      for: 5m
      speed: 60
    after: {light: [worker-3]}

  - id: daemon
    start: told
    figures: [placement logs]
    say: {light: [rules]}
    predict:
      right: b
      outcomes:
        a: 'pods("logs").size() == 1'
        b: 'pods("logs").size() == 2'
        c: 'pods("logs").size() == 3'
    do:
      control: editor logs.yaml
      line: kind
      goal: 'object("DaemonSet", "logs").exists'
      solution: [kubectl apply -f logs.yaml]
      also:
        - [kubectl create -f logs.yaml]
      half:
        dry-run: [kubectl apply -f logs.yaml --dry-run=server]
    run:
      until: 'pods("logs").size() > 0 && pods("logs").all(p, p.ready)'
      limit: 2m
      speed: 3
    after: {light: [taint]}

  - id: everywhere
    figures: [placement logs worker-4]
    explanations: always
    do:
      control: editor logs-everywhere.yaml
      line: ___
      goal: 'pods("logs").exists(p, p.node == "worker-3")'
      near:
        mismatch: 'object("DaemonSet", "logs").spec.template.spec.tolerations.all(t, t.key != "dedicated")'
      solution: [kubectl apply -f logs-right.yaml]
      also:
        - ["kubectl patch daemonset logs -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"operator\":\"Exists\"}]}}}}'"]
      half:
        mismatch: ["kubectl patch daemonset logs -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"pay\",\"operator\":\"Exists\"}]}}}}'"]
    run:
      acts: [add-worker]
      until: 'pods("logs").exists(p, p.node == "worker-4") && pods("logs").all(p, p.ready)'
      limit: 5m
      speed: 8
    after: {light: [worker-4]}
    simplified: {}
