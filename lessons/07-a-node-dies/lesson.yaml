# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 7
minutes: 14
picture: node-dies
lab: {scenario: default}
figures: [workers, traffic plain]
earned: [worker, pod, deployment, control-plane, controller, api, scheduler, notready]
links:
  - concepts/architecture/nodes
  - concepts/scheduling-eviction/taint-and-toleration
  - concepts/workloads/pods/pod-lifecycle
controls:
  power:
    kind: power
    each: machines("worker").map(m, m.name)
  toleration:
    kind: slider
    options: [10, 30, 60, 120, 180, 300]
    value: &toleration >-
      has(object("Deployment", "pay").spec.template.spec.tolerations)
      ? object("Deployment", "pay").spec.template.spec.tolerations[0].tolerationSeconds : 300
    run:
      - >-
        kubectl patch deployment pay -p '{"spec":{"template":{"spec":{"tolerations":[
        {"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":{value}}]}}}}'

steps:
  - id: weak-spot
    controls: [power]
    do:
      speed: 2
      goal: '!machine("worker-3").on && machines("worker").filter(m, !m.on).size() == 1 && answers("web") && answers("cart")'
      holds: 5s
      near:
        several: 'machines("worker").filter(m, !m.on && !m.booting).size() > 1'
        survived: 'machine("worker-3").on && machines("worker").exists(m, !m.on && !m.booting)'
        booting: 'machines("worker").exists(m, m.booting) || pods("web").exists(p, machine(p.node).on && p.restarts > 0 && !p.ready)'
      progress: [booting]
      values: {down: 'machines("worker").filter(m, !m.on && !m.booting).map(m, m.name)'}
      solution: [power-off worker-3]
      also:
        - [power-off worker-2, power-on worker-2, power-off worker-3]
      half:
        several: [power-off worker-2, power-off worker-3]
        survived: [power-off worker-1]
        booting: [power-off worker-1, power-on worker-1]
    after: {light: [pod/pay]}

  - id: friday
    start: first
    # Cue sheets power off the control plane in this picture.
    figures: [workers, traffic plain, control-plane small]
    recall: {right: a, about: nobody-left-to-decide/fuse/recall}

  - id: plug
    predict:
      right: b
      decided: wait
      stop: given-up
      # At the stop, the new pods exist but haven't started yet.
      outcomes:
        a: 'pods("report").exists(p, p.running)'
        b: '!pods("report").exists(p, p.running) && pods("pay").exists(p, p.running || p.node != "worker-3")'
        c: >-
          !pods("pay").exists(p, p.running || p.node != "worker-3")
          && pods("cart").filter(p, p.node != "worker-3").size() == 4
        d: >-
          !pods("pay").exists(p, p.running || p.node != "worker-3")
          && pods("cart").filter(p, p.node != "worker-3").size() < 4
      beliefs: {a: [27, 42], d: [7, 29]}
    do:
      control: power worker-3
      goal: '!machine("worker-3").on'
      near:
        other-worker: 'machines("worker").exists(m, !m.on && !m.booting && m.name != "worker-3")'
        cables: 'machine("worker-3").on && machine("worker-3").cut'
      values: {off: 'machines("worker").filter(m, !m.on).map(m, m.name)'}
      solution: [power-off worker-3]
      also:
        - [shut-down worker-3, wait 60s]
      half:
        other-worker: [power-off worker-2]
        cables: [cut worker-3]
    run: {for: 10s, speed: 1}

  - id: ask
    figures: [workers, traffic plain]
    predict:
      right: a
      outcomes:
        a: 'pods("pay").exists(p, p.status == "Running")'
        b: 'pods("pay").exists(p, p.status == "Unknown")'
        c: 'pods("pay").exists(p, p.status == "Pending")'
        d: 'pods("pay").size() == 0'
      beliefs: {b: [25], c: [26], d: [14]}
    do: {terminal: kubectl get pods, prints: '^(default +)?(pod/)?pay-.* Running|^Status: +Running'}
    after: {}

  - id: heartbeat
    figures: [workers, traffic plain, heartbeats worker-3, stage speech]
    say: {light: [heartbeats]}

  - id: wait
    figures: [workers, traffic plain, heartbeats worker-3]
    predict:
      right: c
      outcomes:
        a: 'answers("pay") && seconds("plug") <= 30'
        b: 'answers("pay") && seconds("plug") > 30 && seconds("plug") <= 120'
        c: 'answers("pay") && seconds("plug") > 120'
        d: '!answers("pay")'
      beliefs: {a: [10], b: [26], d: [7]}
      times: {a: 30s, b: 1m, c: 6m}
    run:
      until: 'answers("pay")'
      limit: 10m
      speed: auto
      from: plug
      stops:
        - id: not-ready
          when: 'node("worker-3").status == "NotReady"'
          # It takes a moment for requests to stop going to the node's pods.
          holds: 2s
          light: [worker-3, service/pay]
        - id: given-up
          when: 'pods("pay").exists(p, p.node != "worker-3" && p.node != "")'
          # The other three pods are replaced a moment later.
          holds: 2s
          light: [pod/pay, new-pods]
      ways:
        returned: 'machine("worker-3").on'
        deleted: '!machine("worker-3").on && seconds("plug") < 340'
      values:
        took: 'seconds("plug")'
        lost: 'failed("pay", "plug")'
    after: {light: [pod/pay]}

  - id: told
    figures: [workers, traffic plain, heartbeats worker-3 pay]
    rule: {about: told/rule}

  - id: faster
    start: first
    figures: [workers pay, traffic plain pay, heartbeats pay follow]
    controls: [toleration, power]
    do:
      speed: 8
      # The shop gets 42 payments per second.
      goal: 'failed("pay") > 100 && failed("pay") <= 42 * 120 && answers("pay") && pods("pay").exists(p, !machine(p.node).on)'
      retry: 'failed("pay") > 42 * 120'
      near:
        too-long: >-
          failed("pay") > 42 * 120 && (!has(object("Deployment", "pay").spec.template.spec.tolerations)
          || object("Deployment", "pay").spec.template.spec.tolerations[0].tolerationSeconds >= 120)
        too-slow: 'failed("pay") > 42 * 120'
        counting: 'pods("pay").exists(p, !machine(p.node).on && (p.status != "Terminating" || !answers("pay")))'
        missed: 'machines("worker").exists(m, !m.on && !m.booting)'
        restarting: 'pods("pay").size() > 1'
        prepared: 'pods("pay").exists(p, p.ready && p.age <= seconds())'
      progress: [counting, restarting, prepared]
      values:
        outage: 'failed("pay") / 42'
        toleration: *toleration
        node: 'pods("pay")[pods("pay").size() - 1].node'
      solution:
        - &shorten >-
          kubectl patch deployment pay -p '{"spec":{"template":{"spec":{"tolerations":[
          {"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":30}]}}}}'
        - wait 1m
        - power-off pod/pay
      also:
        - [power-off worker-3, *shorten]
      half:
        too-long: [power-off worker-3, wait 2m]
        too-slow: [power-off worker-3, wait 2m, *shorten]
        counting: [power-off worker-3]
        missed: [power-off worker-2]
        restarting: [*shorten]
        prepared: [*shorten, wait 1m]
    after: {}

  - id: reboot
    start: new
    lab: {scenario: default, adds: ./with-file.yaml}
    figures: [workers pay, traffic plain pay, heartbeats pay follow]
    predict:
      right: b
      stop: back
      outcomes:
        a: 'pods("pay").exists(p, p.age < seconds("reboot"))'
        b: 'pods("pay").all(p, p.age >= seconds("reboot"))'
    do:
      control: editor pay.yaml
      line: tolerationSeconds
      speed: 8
      goal: >-
        answers("pay") && pods("pay").all(p, p.ready && object("Pod", p.name).spec.tolerations.exists(t,
        t.key == "node.kubernetes.io/unreachable" && t.tolerationSeconds == 90))
      near:
        other-number: 'object("Deployment", "pay").spec.template.spec.tolerations[0].tolerationSeconds != 90'
        worker-off: 'machines("worker").exists(m, !m.on && !m.booting)'
        restarting: 'pods("pay").size() > 1 && deployment("pay").revision > 1'
      progress: [restarting]
      values: {seconds: *toleration}
      solution: [&fill "sed -i 's/___/90/' pay.yaml", &apply kubectl apply -f pay.yaml]
      also:
        - [kubectl scale deployment pay --replicas=2, *fill, *apply]
      half:
        other-number: ["sed -i 's/___/120/' pay.yaml", *apply]
        worker-off: [power-off worker-3]
        restarting: [*fill, *apply]
    run:
      acts: [power-off pod/pay, wait 90s, power-on pool/shop]
      for: 150s
      speed: 8
      asks: true
      stops:
        - id: back
          when: 'pods("pay").exists(p, p.restarts > 0) && machines("worker").all(m, m.on && node(m.name).status == "Ready")'
    after:
      light: [pod/pay]
      moment: {when: 'pods("pay").exists(p, node(p.node).status == "NotReady")', holds: 20s}

  - id: your-turn
    figures: [workers pay, traffic plain pay, heartbeats pay follow]
    controls: [power]
    challenge:
      speed: 4
      hints_done:
        - 'pods("pay").exists(p, p.ready && p.node != pods("pay")[0].node)'

  - id: other
    optional: true
    start: first
    figures: [workers pay, traffic plain pay, heartbeats worker-3 known]
    predict:
      right: c
      outcomes:
        a: 'pods("pay").filter(p, p.running).map(p, p.node) == ["worker-3"]'
        b: >-
          pods("pay").filter(p, p.running).size() == 1
          && pods("pay").exists(p, p.running && p.node != "worker-3")
        c: 'pods("pay").filter(p, p.running).size() == 2'
        d: '!pods("pay").exists(p, p.running)'
      beliefs: {b: [30], d: [30]}
    run:
      acts: [cut worker-3 cp-1, cut worker-3 cp-2, cut worker-3 cp-3]
      for: 10m
      speed: 60
      asks: true
    after: {light: [pod/pay]}

  - id: reconnect
    optional: true
    figures: [workers pay, traffic plain pay, heartbeats worker-3 known]
    predict:
      right: b
      outcomes:
        a: 'pods("pay").filter(p, p.running).map(p, p.node) == ["worker-3"]'
        b: >-
          pods("pay").filter(p, p.running).size() == 1
          && pods("pay").exists(p, p.running && p.node != "worker-3")
        c: 'pods("pay").filter(p, p.running).size() == 2'
    run:
      acts: [heal worker-3 cp-1, heal worker-3 cp-2, heal worker-3 cp-3]
      for: 30s
      speed: 2
    after: {light: [pod/pay, worker-3]}

  # The same failure in a large cluster. 1,000 workers would run as fast, but every student in a class has a lab,
  # and a lab of that size takes 120 MB.
  - id: hundreds
    optional: true
    start: new
    lab: {scenario: large, workers: 300}
    figures: [workers worker-57, heartbeats worker-57 known]
    say: {}
    predict:
      right: b
      outcomes:
        a: 'seconds("hundreds") <= 120'
        b: 'seconds("hundreds") > 120 && seconds("hundreds") <= 900'
        c: 'seconds("hundreds") > 900'
    do:
      control: power worker-57
      goal: '!machine("worker-57").on'
      near:
        another: 'machine("worker-57").on && machines("worker").exists(m, !m.on)'
      solution: [power-off worker-57]
      also:
        - [shut-down worker-57, wait 60s]
      half:
        another: [power-off worker-58]
    run:
      until: >-
        seconds("noticed") > 10
        && deployment("web").ready == deployment("web").replicas
        && deployment("cart").ready == deployment("cart").replicas
        && deployment("pay").ready == deployment("pay").replicas
      limit: 30m
      speed: auto
      stops:
        - id: noticed
          when: 'node("worker-57").status == "NotReady"'
      values:
        took: 'seconds("hundreds")'
        lost: 'failed("web", "hundreds") + failed("cart", "hundreds") + failed("pay", "hundreds")'
    after: {}
    simplified: {}
