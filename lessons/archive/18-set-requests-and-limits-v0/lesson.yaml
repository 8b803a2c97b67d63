# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 18
minutes: 15
picture: set-requests-and-limits
lab: {scenario: shop-v2, adds: ./shop.yaml, control_plane: 1}
figures: [usage memory history cart, browser http://shop.local/ compact]
earned: [pod, deployment, millicores, evicted, limitrange]
links:
  - concepts/configuration/manage-resources-containers
  - concepts/workloads/pods/pod-qos
  - concepts/policy/resource-quotas

steps:
  - id: request
    figures: [usage memory cart]
    recall: {first: true, right: c, about: who-decides-who-works/fit/do}
    say: {light: [request]}
    do: {terminal: kubectl top pods -l app=cart}
    after: {}

  - id: leak
    say: {}
    run:
      acts: [kubectl set env deployment/cart LEAK_PER_SECOND=4Mi]
      for: 70s
      speed: 8
    after: {light: [request]}

  - id: limit
    say: {}
    predict:
      right: b
      outcomes:
        a: 'pods("cart").all(p, p.restarts == 0 && p.age > 90)'
        b: 'pods("cart").exists(p, p.lastReason == "OOMKilled")'
        c: 'pods("cart").exists(p, p.node == "worker-1" && p.lastReason == "")'
    do:
      control: terminal
      draft: kubectl set resources deploy/cart --limits=memory=___
      commands:
        - kubectl set resources deploy/cart --limits=memory=256m
        - kubectl set resources deploy/cart --limits=memory=256Mi
      # The leak goes on while the learner reads.
      speed: 0.25
      goal: >-
        object("Deployment", "cart").spec.template.spec.containers.exists(c,
          has(c.resources.limits.memory) && c.resources.limits.memory in ["256Mi", "256M"])
      near:
        other: 'object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.resources.limits.memory))'
      slips: {unit: '.*memory=[0-9]+ ?(m|mi|MB|mb|MiB)?$'}
      solution: [kubectl set resources deploy/cart --limits=memory=256Mi]
      also:
        - [kubectl set resources deploy/cart --limits=memory=256M]
      half:
        other: [kubectl set resources deploy/cart --limits=memory=256Gi]
        unit: [kubectl set resources deploy/cart --limits=memory=256m]
    run:
      until: 'pods("cart").exists(p, p.restarts > 0 && p.status == "OOMKilled")'
      limit: 4m
      speed: 8
    after: {light: [limit]}

  - id: reason
    do:
      terminal: "kubectl describe pods -l app=cart | grep -A2 Last"
      prints: '[Rr]eason"?: +"?OOMKilled'
    after: {}

  - id: sale
    start: first
    figures: [usage cpu cart]
    say: {light: [limit]}
    predict:
      right: c
      outcomes:
        a: 'answers("cart") && pods("cart").all(p, p.used > 110)'
        b: 'pods("cart").exists(p, p.restarts > 0)'
        c: 'failing("cart") > 0 && pods("cart").all(p, p.ready && p.restarts == 0)'
    run:
      acts: [load 100/s http://shop.local/cart --ramp=30s]
      for: 60s
      speed: 8
    after: {light: [limit]}

  - id: faster
    figures: [usage cpu cart]
    do:
      control: editor cpu.yaml
      line: "memory: 256Mi"
      speed: 3
      goal: 'asked("cart") >= 100 && answers("cart") && pods("cart").size() == deployment("cart").replicas'
      holds: 5s
      near:
        short: >-
          deployment("cart").revision > 1 && deployment("cart").replicas == 1
          && object("Deployment", "cart").spec.template.spec.containers.exists(c,
            has(c.resources.limits.cpu) && c.resources.limits.cpu.matches("^[0-4]?[0-9]{1,2}m$"))
        pending: 'objects("Pod", "app=cart").exists(p, has(p.status.conditions) && p.status.conditions.exists(c, has(c.reason) && c.reason == "Unschedulable"))'
      solution: [kubectl apply -f cpu-right.yaml]
      also:
        - [kubectl scale deployment cart --replicas=2]
        - - >-
            kubectl patch deployment cart --type=json -p
            '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
      half:
        short: [kubectl set resources deployment/cart --limits=cpu=450m]
        pending: ["sed 's|400m|2|' cpu.yaml | kubectl apply -f -"]
    after: {}

  - id: told
    figures: [usage cpu cart]
    debrief: [limit, sale]
    rule: {about: reason/after}

  - id: idle
    start: first
    figures: [capacity cart, usage cpu]
    say: {}
    predict:
      right: a
      outcomes:
        a: 'pods("cart").exists(p, p.node == "")'
        b: 'deployment("cart").ready == 5 && pods("report").exists(p, p.running)'
        c: '!pods("report").exists(p, p.running)'
    run:
      acts: [kubectl scale deployment cart --replicas=5]
      for: 12s
      speed: 3
    after: {light: [queue]}

  - id: evict
    start: first
    figures: [usage memory qos worker-1, traffic small web pay]
    say: {light: [worker-1]}
    predict:
      right: c
      outcomes:
        a: 'object("Pod", "report").status.phase == "Failed"'
        b: 'objects("Pod", "app=web").exists(p, p.status.phase == "Failed")'
        c: 'objects("Pod", "app=pay").exists(p, p.status.phase == "Failed")'
    run:
      acts: [leak report 1320Mi]
      until: 'pods("pay").size() > 1 && failing("pay") > 0'
      limit: 1m
      speed: 1
    after: {light: [pod/pay]}

  - id: classes
    figures: [usage memory qos worker-1]
    say: {}

  - id: protect
    figures: [usage memory pay, traffic small pay]
    do:
      control: terminal
      speed: 2
      goal: >-
        deployment("pay").revision > 1 && deployment("pay").ready > 0
        && objects("Pod", "app=pay").all(p, p.status.phase == "Failed" || p.spec.containers.exists(c,
          has(c.resources.requests) && has(c.resources.requests.memory)
          && c.resources.requests.memory.matches("^((6[4-9]|[7-9][0-9]|[0-9]{3,4})Mi?|[0-9]+Gi?)$")))
      near:
        small: >-
          object("Deployment", "pay").spec.template.spec.containers.exists(c,
            has(c.resources.requests) && has(c.resources.requests.memory)
            && c.resources.requests.memory.matches("^(([0-5]?[0-9]|6[0-3])Mi?|[0-9]+m?)$"))
        cpu: >-
          object("Deployment", "pay").spec.template.spec.containers.exists(c,
            has(c.resources.requests) && !has(c.resources.requests.memory) && !has(c.resources.limits))
      solution: [kubectl set resources deploy/pay --requests=memory=128Mi]
      also:
        - [kubectl set resources deploy/pay --limits=memory=128Mi]
      half:
        small: [kubectl set resources deploy/pay --requests=memory=32Mi]
        cpu: [kubectl set resources deploy/pay --requests=cpu=200m]
    after: {light: [request]}

  - id: quota
    start: first
    figures: [usage cpu quota cart]
    say: {}
    do:
      control: terminal
      draft: kubectl create quota shop --hard=requests.cpu=3
      goal: 'objects("ResourceQuota", "").exists(q, "requests.cpu" in q.spec.hard && q.spec.hard["requests.cpu"] == "3")'
      solution: [kubectl create quota shop --hard=requests.cpu=3]
      also:
        - [kubectl create quota team --hard=requests.cpu=3000m]
      half:
        pods: [kubectl create quota count --hard=pods=30]
    run:
      acts: [kubectl scale deployment cart --replicas=3]
      for: 10s
      speed: 3
    after: {light: [quota]}

  - id: missing
    figures: [usage cpu quota cart]
    do:
      terminal: kubectl get pods -l app=cart
      prints: '^cart-\S+ +[01]/1 '
    see: {right: b}
    after: {light: [quota]}
    simplified: {}
