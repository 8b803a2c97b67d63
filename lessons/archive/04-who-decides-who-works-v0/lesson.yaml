# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 4
minutes: 13
picture: who-decides
lab: {scenario: default, adds: ./search.yaml}
figures: [capacity]
earned: [cluster, node, container, image, pod, worker, control-plane, deployment, queue, phase-pend]
links:
  - concepts/overview/components
  - concepts/architecture/nodes
  - concepts/scheduling-eviction/kube-scheduler
controls:
  web:
    kind: slider
    options: [4, 5, 6, 7, 8]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]
  delete:
    kind: tap
    each: pods("web").filter(p, p.status != "Terminating").map(p, p.name)
    run: ["kubectl delete pod {item}"]
  add:
    kind: button
    run: [add-worker]

steps:
  - id: search
    figures: [traffic plain]
    recall: {first: true}
    say: {light: [service/search]}

  - id: boxes
    figures: [traffic plain, workers pods-only web cart pay search]
    say: {light: [pod/web]}
    see: {right: c}
    after: {light: [service/search]}

  - id: inside
    figures: [pod pay]
    say: {light: [container/pay]}

  - id: workers
    figures: [traffic plain, workers web cart pay]
    say: {light: [worker-1, worker-2, worker-3]}

  - id: manager
    figures: [control-plane small, workers web cart pay]
    say: {light: [control-plane]}

  - id: cluster
    figures: [control-plane small, workers web cart pay]
    say: {light: [control-plane, worker-1, worker-2, worker-3]}
    do: {terminal: kubectl get nodes}
    after: {}

  - id: requests
    say: {}
    see: {right: b}
    after: {light: [worker-2]}

  - id: order
    figures: [capacity search]
    predict:
      right: b
      outcomes:
        a: >-
          pods("search").filter(p, p.running).size() == 1
          && !pods("web").exists(p, p.age < seconds("order"))
        b: '!pods("search").exists(p, p.running)'
        c: 'pods("search").filter(p, p.running).size() > 1'
        d: >-
          pods("search").filter(p, p.running).size() == 1
          && pods("web").exists(p, p.age < seconds("order"))
      beliefs: {a: [12], c: [12], d: [13]}
    do:
      control: scale search
      goal: 'deployment("search").replicas == 1'
      near:
        too-many: 'deployment("search").replicas > 1'
      values: {wanted: 'deployment("search").replicas'}
      solution: [kubectl scale deployment search --replicas=1]
      also:
        - ["kubectl patch deployment search -p '{\"spec\":{\"replicas\":1}}'"]
      half:
        too-many: [kubectl scale deployment search --replicas=3]
    run: {for: 8s, speed: 1}
    see:
      outcomes:
        a: 'pods("search").exists(p, p.node == "worker-2")'
        b: 'pods("search").exists(p, p.node != "") && pods("search").size() > 1'
        c: 'pods("search").exists(p, p.node == "")'
    after: {light: [queue]}

  - id: scheduler
    figures: [capacity scheduler search]
    say: {light: [scheduler]}

  - id: fourth
    controls: [add]
    figures: [capacity search worker-4]
    say: {}
    predict:
      right: b
      decided: later
      outcomes:
        a: 'node("worker-4").pods > 1 && node("worker-1").pods == 4'
        b: 'node("worker-4").pods == 1 && pods("search").exists(p, p.node == "worker-4")'
        c: 'node("worker-4").pods > 1 && node("worker-1").pods < 4'
        d: 'node("worker-4").pods == 0'
      beliefs: {a: [13], c: [13], d: [11]}
    do:
      goal: 'machines("worker").size() == 4'
      near:
        decider: 'machines("control-plane").size() > 3'
      solution: [add-worker]
      also:
        - [kubectl cordon worker-1, add-worker]
      half:
        decider: [add-control-plane]
    run:
      until: 'answers("search")'
      limit: 5m
      speed: auto
      values: {took: 'seconds("fourth")'}
    after: {light: [worker-4]}

  - id: later
    run: {for: 10m, speed: 60}

  - id: told
    debrief: [order, fourth]
    rule: {about: scheduler/say}

  - id: owner
    figures: [deployment web stored, workers small web search]
    say: {light: [deployment/web]}

  - id: again
    controls: [delete, web]
    figures: [deployment web stored, workers small web search]
    do:
      speed: 2
      goal: 'pods("web").exists(p, p.node == "worker-4" && p.ready)'
      near:
        restarted: 'pods("web").exists(p, p.restarts > 0)'
        fewer: 'deployment("web").replicas < 6'
        closed: 'node("worker-1").cordoned'
        other-program: 'deployment("cart").replicas != 4'
      values:
        left: 'deployment("web").replicas'
      solution: [kubectl scale deployment web --replicas=7]
      also:
        - [kubectl delete pod -l app=web]
        - [kubectl rollout restart deployment web]
      half:
        restarted: [kill-container web, wait 15s]
        fewer: [kubectl scale deployment web --replicas=4]
        closed: [kubectl cordon worker-1]
        other-program: [kubectl scale deployment cart --replicas=5]
    after: {light: [worker-4]}

  - id: film
    figures: [capacity memory film]
    predict:
      right: b
      outcomes:
        a: 'pods("film").filter(p, p.running).size() == 1'
        b: '!pods("film").exists(p, p.running)'
        c: 'pods("film").filter(p, p.running).size() == 2'
      beliefs: {a: [12], c: [12]}
    run:
      acts: [kubectl scale deployment film --replicas=1, add-worker, add-worker]
      for: 2m
      speed: 12
      asks: true
    after: {light: [queue]}
    simplified: {}
