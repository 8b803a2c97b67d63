# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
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
controls:
  leak:
    kind: switch
    value: object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.env) && c.env.exists(e, e.name == "LEAK_PER_SECOND"))
    runs:
      "on": [kubectl set env deploy/cart LEAK_PER_SECOND=4Mi]
      "off": [kubectl set env deploy/cart LEAK_PER_SECOND-]
  request:
    kind: slider
    options: [64Mi, 96Mi, 128Mi, 160Mi]
    value: object("Deployment", "cart").spec.template.spec.containers[0].resources.requests.memory
    run: ["kubectl set resources deploy/cart --requests=memory={value}"]
  limit:
    kind: slider
    value: '[object("Deployment", "cart").spec.template.spec.containers[0].resources.limits].map(l, has(l.memory) ? l.memory : "none")[0]'
    runs:
      192Mi: [kubectl set resources deploy/cart --limits=memory=192Mi]
      256Mi: [kubectl set resources deploy/cart --limits=memory=256Mi]
      320Mi: [kubectl set resources deploy/cart --limits=memory=320Mi]
      none:
        - >-
          kubectl patch deploy cart --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits/memory"}]'
  traffic:
    kind: slider
    options: [20, 40, 60, 80, 100]
    value: asked("cart")
    run: ["load {value}/s http://shop.local/cart"]
  replicas:
    kind: slider
    options: [1, 2, 3, 4, 5]
    value: deployment("cart").replicas
    run: ["kubectl scale deployment cart --replicas={value}"]
  cpu:
    kind: slider
    options: [100m, 200m, 300m, 400m]
    value: object("Deployment", "cart").spec.template.spec.containers[0].resources.requests.cpu
    run:
      # On full workers, an ordinary rollout would wait forever for the room that the old pods hold.
      - &make-room >-
        kubectl patch deploy cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"100%"}}}}'
      - kubectl set resources deploy/cart --requests=cpu={value}

steps:
  - id: contain
    figures: [usage memory history cart]
    # The chart would name the reason that the next step asks for.
    explanations: never
    controls: [leak, request, limit]
    do:
      speed: 6
      goal: 'has(object("Deployment", "cart").spec.template.spec.containers[0].resources.limits.memory) && pods("cart").exists(p, p.restarts > 0 && p.lastReason == "OOMKilled")'
      near:
        unlimited: >-
          !has(object("Deployment", "cart").spec.template.spec.containers[0].resources.limits.memory)
          && pods("cart").exists(p, p.age > 30 && env(p.name, "LEAK_PER_SECOND") != "")
      solution:
        - &limit kubectl set resources deploy/cart --limits=memory=256Mi
        - &leak kubectl set env deploy/cart LEAK_PER_SECOND=4Mi
      also:
        - [*leak, kubectl set resources deploy/cart --limits=memory=192Mi]
      half:
        unlimited: [*leak, kubectl set resources deploy/cart --requests=memory=160Mi, wait 40s]
        no-leak: [*limit]
    after: {light: [limit]}

  - id: reason
    do:
      terminal: "kubectl describe pods -l app=cart | grep -A2 Last"
      prints: '[Rr]eason"?: +"?OOMKilled'
    see: {right: c}
    after: {}

  - id: request
    start: first
    figures: [workers cart]
    recall: {first: true, right: c, about: who-decides-who-works/fit/do}
    do:
      terminal: kubectl top pods -l app=cart
      prints: '^(default +)?cart-\S+ +(cart +)?\d+m +\d+Mi'

  - id: size
    figures: [usage memory cart]
    do:
      control: editor memory.yaml
      line: "cpu: 400m"
      speed: 3
      goal: >-
        object("Deployment", "cart").spec.template.spec.containers.all(c,
        quantity(c.resources.requests.memory) == quantity("128Mi") && quantity(c.resources.limits.memory) == quantity("256Mi")
        && quantity(c.resources.requests.cpu) == quantity("400m") && quantity(c.resources.limits.cpu) == quantity("400m"))
        && deployment("cart").replicas == 1 && deployment("cart").updated == 1
        && pods("cart").size() == 1 && pods("cart").all(p, p.ready)
      holds: 2s
      near:
        cpu: >-
          object("Deployment", "cart").spec.template.spec.containers.exists(c, !has(c.resources.limits) || !has(c.resources.limits.cpu)
          || quantity(c.resources.requests.cpu) != quantity("400m") || quantity(c.resources.limits.cpu) != quantity("400m"))
        request: >-
          deployment("cart").revision > 1 && object("Deployment", "cart").spec.template.spec.containers.exists(c,
          !has(c.resources.requests.memory) || quantity(c.resources.requests.memory) != quantity("128Mi"))
        limit: >-
          deployment("cart").revision > 1 && object("Deployment", "cart").spec.template.spec.containers.exists(c,
          !has(c.resources.limits.memory) || quantity(c.resources.limits.memory) != quantity("256Mi"))
      solution: [kubectl apply -f cpu.yaml]
      also:
        - [kubectl set resources deploy/cart --requests=memory=128Mi --limits=memory=256Mi]
      half:
        cpu: [kubectl set resources deploy/cart --limits=cpu=1]
        request: [kubectl set resources deploy/cart --requests=memory=64Mi --limits=memory=256Mi]
        limit: [kubectl set resources deploy/cart --requests=memory=128Mi]
    after: {light: [request, limit]}

  - id: rush
    figures: [usage cpu cart]
    controls: [traffic]
    predict:
      right: c
      outcomes:
        a: 'answers("cart") && pods("cart").all(p, p.used > 110)'
        b: 'pods("cart").exists(p, p.restarts > 0)'
        c: 'failing("cart") > 0 && pods("cart").all(p, p.ready && p.restarts == 0)'
    do:
      speed: 4
      goal: asked("cart") == 100
      holds: 4s
      solution: [load 100/s http://shop.local/cart]
      also:
        - [load 100/s http://shop.local/cart --ramp=10s]
      half:
        calm: [load 60/s http://shop.local/cart]
    run: {for: 30s, speed: 8}
    after: {light: [limit]}

  - id: faster
    figures: [usage cpu cart]
    do:
      control: editor cpu.yaml
      line: "memory: 256Mi"
      speed: 3
      goal: >-
        asked("cart") >= 100 && answers("cart") && pods("cart").size() == deployment("cart").replicas
        && !object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.resources.limits)
        && has(c.resources.limits.cpu) && quantity(c.resources.limits.cpu) >= quantity("100"))
      holds: 5s
      near:
        unit: >-
          object("Deployment", "cart").spec.template.spec.containers.exists(c,
            quantity(c.resources.limits.cpu) >= quantity("100"))
        short: >-
          pods("cart").exists(p, p.age <= seconds()) && deployment("cart").replicas == 1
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
        unit: [kubectl set resources deployment/cart --limits=cpu=600]
        short: [kubectl set resources deployment/cart --limits=cpu=450m]
        pending: ["sed 's|400m|2|' cpu.yaml | kubectl apply -f -"]
    after: {}

  - id: crowd
    start: first
    figures: [capacity cart, usage cpu]
    controls: [replicas, cpu]
    do:
      speed: 4
      goal: 'deployment("cart").replicas == 5 && deployment("cart").ready == 5 && pods("cart").size() == 5 && pod("report").running'
      holds: 2s
      near:
        removed: '!pod("report").exists'
        rollout: 'deployment("cart").updated < pods("cart").size() && pods("cart").exists(p, p.node == "" && p.age >= 15)'
        pending: 'pods("cart").exists(p, p.node == "" && p.age >= 4 && p.reserved > 200)'
      solution:
        - *make-room
        - &smaller kubectl set resources deploy/cart --requests=cpu=200m
        - wait 15s
        - &five kubectl scale deployment cart --replicas=5
      also:
        - [*five, wait 10s, *make-room, *smaller]
        - [*five, wait 10s, kubectl set resources deploy/cart --requests=cpu=100m]
      half:
        removed: [kubectl delete pod report]
        rollout: [*five, wait 10s, kubectl set resources deploy/cart --requests=cpu=300m, wait 30s]
        pending: [*five, wait 5s]
    after: {}

  - id: told
    figures: [usage cpu cart]
    rule: {about: reason/after}

  - id: your-turn
    figures: ["usage memory {app}"]
    challenge:
      speed: 4
      hints_done:
        - 'object("Deployment", "{app}").spec.template.spec.containers.all(c, quantity(c.resources.requests.memory) >= quantity("{peak}") && quantity(c.resources.requests.memory) <= quantity("700Mi"))'

  - id: evict
    optional: true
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
    optional: true
    figures: [usage memory qos worker-1]
    say: {}

  - id: protect
    optional: true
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
    optional: true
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
    optional: true
    figures: [usage cpu quota cart]
    do:
      terminal: kubectl get pods -l app=cart
      prints: '^cart-\S+ +[01]/1 '
    after: {light: [quota]}
    simplified: {}
