# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 30
minutes: 16
picture: node-autoscaling
lab: {scenario: default, adds: ./lab.yaml}
figures: [node-pool web, stage widths]
earned: [pod, worker, deployment, scheduler, autoscaler, resource-request, node-autoscaler, priority-class, preemption, placeholder-pod]
links:
  - concepts/cluster-administration/node-autoscaling
  - concepts/scheduling-eviction/pod-priority-preemption

controls:
  traffic:
    kind: slider
    options: [300, 450, 700, 1200]
    value: asked("shop.local/")
    run: ["load {value}/s http://shop.local/"]
  sale:
    kind: switch
    value: asked("shop.local/") >= 1200
    runs:
      on: [&sale load 1200/s http://shop.local/]
      off: [&quiet load 300/s http://shop.local/]
  maximum:
    kind: slider
    options: [4, 6, 8]
    value: autoscaler("web").max
    run:
      - kubectl patch hpa web -p '{"spec":{"maxReplicas":{value}}}'

steps:
  - id: grow
    # The placeholders' Deployment stays out of the picture until they're explained.
    figures: &only-web [node-pool web, stage deployments autoscalers speech widths web]
    controls: [traffic]
    do:
      speed: 12
      goal: machines("worker").size() > 2 && pods("web").exists(p, p.node == "")
      near:
        fits: asked("web") < 500 && deployment("web").ready == 4
      progress: [fits]
      solution: [load 700/s http://shop.local/, wait 1m]
      also:
        - [*sale, wait 1m]
      half:
        fits: [load 450/s http://shop.local/, wait 1m]
    after: {light: [queue, cost]}

  - id: busy
    figures: *only-web
    start: first
    controls: [maximum, sale]
    recall: {first: true, right: a, about: who-decides-who-works/fit/do}
    predict:
      right: c
      outcomes:
        a: machines("worker").size() > 3
        b: machines("worker").size() == 3
        c: machines("worker").size() <= 2
    do:
      goal: autoscaler("web").max == 4 && asked("web") >= 1200 && machines("worker").size() == 2 && deployment("web").replicas <= 4
      retry: &early machines("worker").size() > 2
      near:
        early: *early
        unlimited: asked("web") >= 1200 && autoscaler("web").max != 4
      solution:
        - &cap kubectl patch hpa web -p '{"spec":{"maxReplicas":4}}'
        - *sale
      also:
        - [*sale, *cap]
      half:
        early: [*sale, wait 1m]
        unlimited: [*sale]
    run: {for: 5m, speed: 60}
    after: {light: [queue]}

  - id: sale
    start: first
    controls: [sale]
    do: &start-sale
      goal: asked("web") >= 1200 && failing("web") > 0
      solution: [*sale]
      also:
        - [load 1210/s http://shop.local/]
      half:
        too-little: ["load 400/s http://shop.local/"]
    run:
      until: answers("web")
      limit: 8m
      speed: 30
      values: {took: seconds("sale"), lost: 'failed("web", "sale")'}
    after:
      light: [cost]
      moment: {when: 'failing("web") > 0 && machines("worker").exists(m, m.booting)', holds: 1m}

  - id: shrink
    controls: [sale]
    predict:
      right: c
      outcomes:
        a: seconds("shrink") < 150
        b: seconds("shrink") >= 150 && seconds("shrink") < 600
        c: seconds("shrink") >= 600
    do:
      goal: asked("web") <= 300
      solution: [*quiet]
      also:
        - [load 200/s http://shop.local/]
      half:
        still-busy: ["load 1000/s http://shop.local/"]
    run:
      until: machines("worker").size() <= 2
      limit: 30m
      speed: 60
      values: {took: seconds("shrink")}
    after: {light: [cost]}

  - id: reserve
    figures: [stage workers requests control-plane scheduler queue]
    start: first
    do:
      control: editor reserve.yaml
      line: "replicas:"
      speed: 30
      goal: deployment("spare").replicas == 5 && deployment("spare").ready == 5 && pods("spare").all(p, p.reserved == 800) && machines("worker").size() == 4
      # With more workers, the sale would find room without the placeholders.
      retry: &rented machines("worker").size() > 4
      near:
        rented: *rented
        cores: pods("spare").exists(p, p.reserved >= 100000)
        size: pods("spare").exists(p, p.reserved != 800)
        few: deployment("spare").replicas in [1, 2, 3, 4]
        many: deployment("spare").replicas > 5
      solution: [kubectl apply -f placeholders.yaml, wait 5m]
      also:
        - [kubectl scale deployment spare --replicas=5, wait 5m]
      half:
        cores: ["sed s/800m/800/ placeholders.yaml | kubectl apply -f -"]
        size: ["sed s/800m/100m/ placeholders.yaml | kubectl apply -f -"]
        few: [kubectl scale deployment spare --replicas=1]
        many: [kubectl scale deployment spare --replicas=8]
        rented: [kubectl scale deployment spare --replicas=8, wait 5m, kubectl scale deployment spare --replicas=5]

  - id: blocked
    predict:
      right: b
      outcomes:
        a: '!pods("web").exists(p, p.node == "")'
        b: pods("web").exists(p, p.node == "")
    run:
      acts: [*sale]
      until: pods("web").exists(p, p.node == "" && p.age >= 3)
      limit: 2m
      speed: 8
      values: {pod: 'pods("web").filter(p, p.node == "")[0].name'}

  - id: why
    # The lab is paused here, so a counter of failed requests would stay at 0.
    figures: [stage workers widths control-plane scheduler queue]
    do:
      terminal: kubectl describe pod {blocked.pod} | tail -4
      prints: '\d+ Insufficient cpu.*No preemption victims found'
      slips: {listed: 'kubectl get (po|pods?)\b'}
      progress: [listed]
    see: {right: c}
    after: {light: [queue]}

  - id: priority
    figures: [stage workers widths protections]
    start: blocked
    do:
      control: editor placeholders.yaml
      line: "containers:"
      speed: 4
      goal: >-
        deployment("spare").replicas == 5 && deployment("spare").ready == 5
        && objects("Pod", "app=spare").all(p, p.spec.priority < 0 && p.spec.priority >= -10) && pods("spare").all(p, p.reserved == 800)
        && machines("worker").size() == 4
      retry: *rented
      near:
        rented: *rented
        changed: deployment("spare").replicas != 5 || pods("spare").exists(p, p.reserved != 800)
        higher: objects("Pod", "app=spare").exists(p, p.spec.priority > 0)
        other: object("Deployment", "spare").spec.template.spec.priorityClassName != "standby"
      solution: [kubectl apply -f placeholders-right.yaml]
      also:
        - - kubectl patch deployment spare -p '{"spec":{"template":{"spec":{"priorityClassName":"standby"}}}}'
      half:
        changed: ["sed 's/replicas: 5/replicas: 8/' placeholders-right.yaml | kubectl apply -f -"]
        rented:
          - "sed 's/replicas: 5/replicas: 8/' placeholders-right.yaml | kubectl apply -f -"
          - wait 5m
          - kubectl apply -f placeholders-right.yaml
        higher:
          - kubectl patch deployment spare -p '{"spec":{"template":{"spec":{"priorityClassName":"system-node-critical"}}}}'
        other:
          - kubectl patch deployment spare -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'

  - id: prepared
    figures: [node-pool web, stage widths protections]
    controls: [sale]
    do: *start-sale
    run:
      until: answers("web")
      limit: 8m
      speed: 8
      values: {took: seconds("prepared"), lost: 'failed("web", "prepared")'}
    after: {light: [queue, cost]}
    rule: {about: prepared/after}

  - id: your-turn
    figures: [node-pool web cart, stage requests protections]
    challenge:
      speed: 12
      hints_done:
        - deployment("spare").replicas > 0
    simplified: {}
