# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 23
minutes: 15
picture: drain-a-node
lab: {scenario: shop-v2, adds: ./three-workers.yaml, control_plane: 1}
figures: [drain pay, browser http://shop.local/ compact]
earned: [pod, worker, deployment, scheduler, daemonset, bare-pod, cordon, drain, evicted, budget, voluntary-disruption]
links:
  - tasks/administer-cluster/safely-drain-node
  - concepts/workloads/pods/disruptions
  - tasks/run-application/configure-pdb
controls:
  cordon:
    kind: switch
    value: node("worker-3").cordoned
    runs:
      on: [kubectl cordon worker-3]
      off: [kubectl uncordon worker-3]
  drain:
    kind: button
    run: [&drain kubectl drain worker-3 --ignore-daemonsets --timeout=30s]
  replicas:
    kind: slider
    options: [1, 2, 3]
    value: deployment("pay").replicas
    run: ["kubectl scale deployment pay --replicas={value}"]
  minimum:
    kind: slider
    options: [0, 1, 2, 3]
    value: object("pdb", "pay").spec.minAvailable
    run:
      - kubectl patch pdb pay -p '{"spec":{"minAvailable":{value}}}'
  delete:
    kind: tap
    each: pods("pay").map(p, p.name)
    run: ["kubectl delete pod {item}"]

steps:
  - id: maintenance
    controls: [cordon, drain]
    figures: [drain, browser http://shop.local/ compact]
    do:
      speed: auto
      goal: 'node("worker-3").cordoned && node("worker-3").pods == 1 && answers("shop.local/") && deployment("pay").ready > 0'
      near:
        down: 'failing("shop.local/") > 0 && deployment("pay").ready == 0'
        cordoned: 'node("worker-3").cordoned && pods("pay").exists(p, p.node == "worker-3" && p.status == "Running")'
      progress: [down, cordoned]
      values: {lost: 'failed("shop.local/")'}
      solution: [*drain]
      also:
        - [kubectl cordon worker-3, kubectl rollout restart deployment pay web]
      half:
        down: [kubectl delete pod -l app=pay]
        cordoned: [kubectl cordon worker-3]
    after:
      light: [worker-3]
      moment: {when: 'failing("shop.local/") > 0', holds: 1s}

  - id: uncordon
    figures: [drain, browser http://shop.local/ compact]
    predict:
      right: c
      outcomes:
        a: 'pods("pay").exists(p, p.node == "worker-3")'
        b: 'node("worker-3").pods > 1 && !pods("pay").exists(p, p.node == "worker-3")'
        c: 'node("worker-3").pods == 1'
    do:
      control: terminal
      draft: kubectl uncordon ___
      goal: '!node("worker-3").cordoned'
      solution: [kubectl uncordon worker-3]
      also:
        - ["kubectl patch node worker-3 -p '{\"spec\":{\"unschedulable\":false}}'"]
      half:
        other: [kubectl uncordon worker-2]
    run: {for: 5m, speed: 60}
    after: {light: [worker-3]}

  - id: protect
    start: first
    figures: [drain pay]
    explanations: never
    recall: {first: true, right: a, about: place-pods-on-nodes/keep-out/do}
    say: {light: [budget, pod/pay]}
    do:
      control: editor budget.yaml
      line: "spec:"
      goal: >-
        objects("pdb").size() == 1 && object("pdb", "pay").spec.minAvailable == 1
        && object("pdb", "pay").status.expectedPods == 1 && object("pdb", "pay").spec.selector.matchLabels == {"app": "pay"}
      near:
        name: 'objects("pdb").exists(b, b.metadata.name != "pay")'
        other: >-
          objects("pdb").exists(b, !has(b.spec) || !has(b.spec.selector) || !has(b.spec.selector.matchLabels)
          || b.spec.selector.matchLabels != {"app": "pay"})
        number: 'objects("pdb").exists(b, !has(b.spec.minAvailable) || b.spec.minAvailable != 1)'
      progress: [number]
      solution: [kubectl apply -f pay-budget-right.yaml]
      also:
        - [kubectl create pdb pay --selector=app=pay --min-available=1]
      half:
        name: [kubectl create pdb other --selector=app=pay --min-available=1]
        other: [kubectl apply -f budget.yaml]
        number: [kubectl create pdb pay --selector=app=pay --min-available=0]

  - id: blocked
    predict:
      right: b
      outcomes:
        a: 'pods("pay").exists(p, p.node != "worker-3") && failed("shop.local/", "blocked") == 0'
        b: 'pods("pay").map(p, p.node) == ["worker-3"]'
        c: 'pods("pay").exists(p, p.node != "worker-3") && failed("shop.local/", "blocked") > 0'
    do:
      control: terminal
      draft: kubectl drain ___ --ignore-daemonsets --timeout=30s
      # The web pod has no budget, so its eviction shows that the drain has started.
      goal: >-
        node("worker-3").cordoned && !node("worker-1").cordoned && !node("worker-2").cordoned
        && pods("web").all(p, p.node != "worker-3" || p.status == "Terminating")
      near:
        other: 'node("worker-1").cordoned || node("worker-2").cordoned'
      solution: [kubectl drain worker-3 --ignore-daemonsets --timeout=30s]
      also:
        - [kubectl drain --timeout=20s --ignore-daemonsets worker-3]
      half:
        other: [kubectl drain worker-2 --ignore-daemonsets, kubectl drain worker-3 --ignore-daemonsets --timeout=10s]
        cordon: [kubectl cordon worker-3]
    run: {for: 33s, speed: 4}
    after: {light: [budget]}

  - id: spare
    controls: [minimum, replicas, drain]
    explanations: always
    do:
      speed: 2
      goal: 'node("worker-3").pods == 1 && failed("shop.local/") == 0 && answers("shop.local/")'
      retry: &failed 'failed("shop.local/") > 0'
      near:
        down: *failed
        unprotected: 'objects("pdb").size() == 0'
        starting: 'deployment("pay").replicas > 1 && deployment("pay").ready < 2 && node("worker-3").pods > 1'
        ready: 'deployment("pay").ready > 1 && node("worker-3").pods > 1'
      progress: [starting, ready]
      solution:
        - kubectl scale deployment pay --replicas=2
        - kubectl drain worker-3 --ignore-daemonsets --timeout=2m
      also:
        - [kubectl rollout restart deployment pay]
      half:
        down: [kubectl delete pdb pay, kubectl drain worker-3 --ignore-daemonsets]
        unprotected: [kubectl delete pdb pay]
        starting: [kubectl scale deployment pay --replicas=2]
        ready: [kubectl scale deployment pay --replicas=2, wait 20s]
    run:
      until: 'deployment("pay").ready == deployment("pay").replicas && seconds() > 2'
      limit: 2m
      speed: 4
    after: {light: [budget]}

  - id: delete
    controls: [delete]
    start: blocked
    explanations: always
    predict:
      right: a
      outcomes:
        a: 'failed("shop.local/", "delete") > 0'
        b: 'failed("shop.local/", "delete") == 0 && pods("pay").all(p, p.age > seconds("delete"))'
        c: 'failed("shop.local/", "delete") == 0 && pods("pay").exists(p, p.age <= seconds("delete"))'
    do:
      goal: 'deployment("pay").ready == 0 && deployment("pay").replicas == 1'
      solution: [kubectl delete pod -l app=pay]
      also:
        - ["kubectl delete $(kubectl get pods -l app=pay -o name)"]
      half:
        evict: [kubectl drain worker-3 --ignore-daemonsets --timeout=10s]
    run: {for: 5s, speed: 2}
    after: {light: [budget]}

  - id: upgrade
    start: new
    lab: {scenario: default, adds: ./search.yaml, control_plane: 1}
    figures: &draining [drain search]
    explanations: never
    say: {light: [pod/search]}
    run:
      acts: [kubectl drain worker-2 --ignore-daemonsets --timeout=30s]
      for: 35s
      speed: 6
      values: {pod: 'pods("search").filter(p, p.node == "")[0].name'}

  - id: stuck
    figures: *draining
    # describe only prints events for a full name.
    do:
      terminal: kubectl describe pod {upgrade.pod}
      prints: Insufficient memory
      slips:
        budget: 'kubectl (get|describe) (pdb|poddisruptionbudgets?)\b'
        several: 'kubectl describe (po|pods?)( +(-l|--selector).*| +search| *)$'
      progress: [budget, several]
    see: {right: c}

  - id: told
    figures: [capacity memory search]
    say: {light: [worker-1]}
    rule: {about: spare/after}

  - id: your-turn
    figures: ["drain {app}"]
    challenge:
      speed: 4
      hints_done:
        - 'objects("pdb").size() > 0'

  - id: pair
    optional: true
    start: first
    figures: [drain cart]
    say: {light: [pod/cart]}
    do:
      control: editor cart-budget.yaml
      line: ___
      goal: >-
        objects("pdb").size() == 1 && objects("pdb")[0].spec.selector.matchLabels == {"app": "cart"}
        && objects("pdb")[0].status.disruptionsAllowed == 1
      near:
        twice: 'objects("pdb").size() > 1'
        other: 'objects("pdb").exists(b, !has(b.spec.selector.matchLabels) || b.spec.selector.matchLabels != {"app": "cart"})'
        none: 'objects("pdb").exists(b, b.status.desiredHealthy > 1)'
        both: 'objects("pdb").exists(b, b.status.disruptionsAllowed > 1)'
      solution: [kubectl apply -f cart-budget-right.yaml]
      also:
        - [kubectl create pdb cart-pdb --selector=app=cart --min-available=50%]
      half:
        twice: [kubectl create pdb a --selector=app=db --min-available=1, kubectl create pdb b --selector=app=db --min-available=1]
        other: [kubectl create pdb cart --selector=app=web --max-unavailable=1]
        none: [kubectl create pdb cart --selector=app=cart --max-unavailable=0]
        both: [kubectl create pdb cart --selector=app=cart --max-unavailable=2]

  - id: last
    optional: true
    figures: [drain cart, browser http://shop.local/ compact]
    explanations: always
    do:
      speed: auto
      control: terminal
      goal: 'node("worker-2").cordoned && node("worker-2").pods == 1 && failed("shop.local/") == 0'
      retry: *failed
      near:
        other: 'node("worker-1").cordoned || node("worker-3").cordoned'
        down: *failed
      slips:
        daemons: 'kubectl drain (?!.*--ignore-daemonsets)'
        bare: 'kubectl drain (?!.*--force)'
      solution: [kubectl drain worker-2 --ignore-daemonsets --force]
      also:
        - [kubectl delete pod report, kubectl drain worker-2 --ignore-daemonsets]
      half:
        down: [kubectl drain worker-2 --ignore-daemonsets --force --disable-eviction]
        other: [kubectl drain worker-1 --ignore-daemonsets --force]
        daemons: [kubectl drain worker-2]
        bare: [kubectl drain worker-2 --ignore-daemonsets]
    run:
      until: 'deployment("cart").ready == deployment("cart").replicas && seconds() > 2'
      limit: 2m
      speed: auto
    after:
      light: [budget, pod/cart]
      moment: {when: 'deployment("cart").ready < deployment("cart").replicas'}
    simplified: {}
