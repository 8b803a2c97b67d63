# The steps of this lesson. The text is in en.md and ko.md; docs/lessons.md describes the format.
number: 4
minutes: 18
picture: who-decides
lab: {scenario: default, adds: ./search.yaml}
figures: [stage workers widths control-plane scheduler search]
earned: [cluster, node, container, image, pod, worker, control-plane, deployment, queue, phase-pend]
links:
  - concepts/overview/components
  - concepts/architecture/nodes
  - concepts/scheduling-eviction/kube-scheduler
controls:
  request:
    kind: slider
    options: [600m, 800m, 900m, 1, 1200m, 1500m, 1800m, 3600m]
    value: object("Deployment", "search").spec.template.spec.containers[0].resources.requests.cpu
    run: ["kubectl set resources deployment search --requests=cpu={value}"]
  search:
    kind: slider
    options: [1, 2, 3, 4, 5, 6]
    value: deployment("search").replicas
    run: ["kubectl scale deployment search --replicas={value}"]
  web:
    kind: slider
    options: [4, 5, 6, 7, 8]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]
  delete:
    kind: tap
    each: pods("web").filter(p, p.status != "Terminating").map(p, p.name)
    run: ["kubectl delete pod {item} --wait=false"]
  add:
    kind: button
    run: [add-worker]

steps:
  - id: launch
    start: new
    lab: {scenario: default, adds: ./own-shop.yaml}
    figures: [close-up shop, &page "browser http://shop.local/ plain"]
    do:
      control: terminal
      draft: kubectl run shop --image=___
      speed: 2
      goal: 'pod("shop").image == "shop.local/shop:1" && answers("shop") && !has(object("Pod", "shop").spec.containers[0].args)'
      near:
        other-image: 'pod("shop").exists && pod("shop").image != "shop.local/shop:1"'
        arguments: 'has(object("Pod", "shop").spec.containers[0].args)'
        other-name: &other-name '!pod("shop").exists && objects("Pod").size() > 0'
      values: {node: 'pod("shop").node', image: 'pod("shop").image'}
      solution: [&first kubectl run shop --image=shop.local/shop:1]
      also:
        - [kubectl run shop --image shop.local/shop:1 --port=8080]
      half:
        other-image: [kubectl run shop --image=shop:1]
        arguments: [kubectl run shop --image=shop.local/shop:1 now]
        other-name: [kubectl run store --image=shop.local/shop:1]
    after: {light: [pod/shop]}

  - id: cluster
    figures: [&cluster stage workers control-plane members shop]
    say: {light: [control-plane, worker-1, worker-2, worker-3]}
    do: {terminal: kubectl get nodes}

  - id: find
    figures: [*cluster]
    do: {terminal: kubectl get pods -o wide, prints: '^(default +)?shop .* worker-\d'}
    after: {light: [pod/shop]}

  - id: gone
    figures: [stage workers customers shop]
    predict:
      right: c
      outcomes:
        a: 'pod("shop").running && pod("shop").restarts > 0'
        b: 'pod("shop").running && pod("shop").restarts == 0'
        c: '!pod("shop").exists'
    do:
      control: terminal
      speed: 2
      goal: '!pod("shop").exists && service("shop").exists && ingress("shop").exists'
      near:
        restarted: 'pod("shop").restarts > 0'
      solution: [kubectl delete pod shop]
      also:
        - [kubectl delete pods --all]
      half:
        restarted: [kill-container shop, wait 15s]
    run: {for: 10m, speed: 100}

  - id: hats
    figures: [close-up shop, *page]
    do:
      control: terminal
      speed: 2
      goal: 'pod("shop").image == "shop.local/shop:2" && answers("shop")'
      near:
        other-image: 'pod("shop").exists && pod("shop").image != "shop.local/shop:2"'
        other-name: *other-name
      values: {image: 'pod("shop").image'}
      solution: [&second kubectl run shop --image=shop.local/shop:2]
      also:
        - [*first, wait 10s, kubectl delete pod shop, *second]
      half:
        other-image: [*first]
        other-name: [kubectl run hats --image=shop.local/shop:2]
    after: {light: [pod/shop]}

  - id: wrapped
    figures: [*cluster]
    rule: {}

  - id: fit
    start: new
    lab: {scenario: default, adds: ./resizable.yaml}
    figures: [capacity search]
    explanations: always
    controls: [request]
    do:
      speed: 4
      goal: 'pods("search").exists(p, p.ready && p.reserved >= 1500) && answers("search")'
      holds: 2s
      near:
        too-big: 'pods("search").exists(p, p.node == "" && p.reserved > 1500)'
        small: 'deployment("search").revision > 1 && pods("search").exists(p, p.status == "Running" && p.reserved < 1500)'
      progress: [small]
      values: {node: '(pods("search").map(p, p.node) + [""])[0]'}
      solution: [kubectl set resources deployment search --requests=cpu=1500m]
      also:
        - [kubectl set resources deployment search --requests=cpu=3, wait 10s, kubectl set resources deployment search --requests=cpu=1.5]
      half:
        too-big: [kubectl set resources deployment search --requests=cpu=3]
        small: [kubectl set resources deployment search --requests=cpu=1]
    after: {}

  - id: search
    figures: [traffic plain]
    recall: {first: true}

  - id: too-big
    figures: [capacity search]
    controls: [request]
    predict:
      right: c
      outcomes:
        a: 'pods("search").exists(p, p.running && p.reserved == 1800)'
        b: 'pods("search").exists(p, p.running && p.reserved < 1800)'
        c: '!pods("search").exists(p, p.running)'
      beliefs: {a: [13], b: [12]}
    do:
      speed: 4
      goal: 'pods("search").size() == 1 && pods("search").all(p, p.reserved == 1800)'
      near:
        other-size: 'pods("search").exists(p, p.reserved != 1500 && p.reserved != 1800)'
      solution: [kubectl set resources deployment search --requests=cpu=1800m]
      also:
        - [kubectl set resources deployment search --requests=cpu=1.8]
      half:
        other-size: [kubectl set resources deployment search --requests=cpu=3]
    run:
      for: 2m
      speed: 30
      values: {pod: 'pods("search")[0].name'}
    after: {light: [pod/search]}

  - id: why
    figures: [stage workers requests control-plane scheduler search]
    # describe only prints events for a full name.
    do:
      terminal: "kubectl describe pod {too-big.pod}"
      prints: Insufficient cpu
      slips: {short: 'kubectl describe (po|pods?) search\s*$'}
      progress: [short]
    after: {light: [scheduler]}

  - id: fourth
    controls: [add]
    figures: [stage workers widths control-plane scheduler search worker-4]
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

  - id: later
    run: {for: 10m, speed: 100}
    after: {light: [worker-4]}

  - id: again
    controls: [web, delete]
    figures: [stage workers widths control-plane deployments scheduler web]
    do:
      speed: auto
      goal: >-
        !pods("web").exists(p, !has(object("Pod", p.name).metadata.ownerReferences))
        && pods("web").exists(p, p.node == "worker-4" && p.ready) && deployment("web").ready == deployment("web").replicas
      near:
        by-hand: 'objects("Pod").exists(p, !has(p.metadata.ownerReferences) && p.metadata.name != "report")'
        restarted: 'pods("web").exists(p, p.restarts > 0)'
        fewer: 'deployment("web").replicas < 6'
        closed: 'node("worker-1").cordoned'
        other-program: 'deployment("cart").replicas != 4'
        other-pod: '(pods("cart") + pods("pay")).exists(p, p.age <= seconds())'
      values:
        left: 'deployment("web").replicas'
      solution: [kubectl scale deployment web --replicas=7]
      also:
        - [kubectl delete pod -l app=web]
        - [kubectl rollout restart deployment web]
      half:
        by-hand: [kubectl run web --image=shop.local/web:1.4, wait 30s]
        restarted: [kill-container web, wait 15s]
        fewer: [kubectl scale deployment web --replicas=4]
        closed: [kubectl cordon worker-1]
        other-program: [kubectl scale deployment cart --replicas=5]
        other-pod: [kubectl delete pod -l app=pay, wait 5s]
    after: {light: [worker-4]}

  - id: placed
    rule: {about: why/after}

  - id: your-turn
    figures: [capacity search]
    explanations: always
    controls: [request, search]
    challenge:
      speed: 4
      hints_done:
        - 'pods("search").filter(p, p.ready).size() > 1'

  - id: wrapper
    optional: true
    start: new
    figures: [pod pay]
    say: {light: [container/pay]}

  - id: film
    optional: true
    figures: [stage workers alone memory requests queue film]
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
