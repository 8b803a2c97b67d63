# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 30
minutes: 15
picture: node-autoscaling
lab: {scenario: default, adds: ./lab.yaml}
figures: [node-pool web]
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
  spare:
    kind: slider
    options: [0, 1, 2, 3, 4, 5]
    value: deployment("spare").replicas
    run: ["kubectl scale deployment spare --replicas={value}"]

steps:
  - id: grow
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
      solution:
        - &cap kubectl patch hpa web -p '{"spec":{"maxReplicas":4}}'
        - *sale
      also:
        - [*sale, *cap]
      half:
        early: [*sale, wait 1m]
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
    start: first
    controls: [spare]
    do:
      speed: 30
      goal: deployment("spare").ready >= 5
      near:
        few: deployment("spare").replicas in [1, 2, 3, 4]
      progress: [few]
      solution: [kubectl scale deployment spare --replicas=5, wait 5m]
      also:
        - [kubectl apply -f spare.yaml, wait 5m]
      half:
        few: [kubectl scale deployment spare --replicas=1]

  - id: priority
    do:
      control: editor spare.yaml
      line: "containers:"
      speed: 4
      goal: deployment("spare").ready >= 5 && objects("Pod", "app=spare").all(p, p.spec.priority < 0 && p.spec.priority >= -10)
      near:
        other: object("Deployment", "spare").spec.template.spec.priorityClassName != "standby"
      solution: [kubectl apply -f spare-right.yaml]
      also:
        - - kubectl patch deployment spare -p '{"spec":{"template":{"spec":{"priorityClassName":"standby"}}}}'
      half:
        other:
          - kubectl patch deployment spare -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'

  - id: prepared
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
    figures: [node-pool web cart]
    challenge:
      speed: 12
      hints_done:
        - deployment("spare").replicas > 0
    simplified: {}
