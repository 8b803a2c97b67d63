# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 7
minutes: 11
picture: node-dies
lab: {scenario: default}
figures: [traffic plain, workers]
earned: [worker, pod, deployment, control-plane, controller, api, scheduler, notready]
links:
  - concepts/architecture/nodes
  - concepts/scheduling-eviction/taint-and-toleration
  - concepts/workloads/pods/pod-lifecycle

steps:
  - id: friday
    figures: [control-plane small, traffic plain, workers]
    say: {light: [worker-3]}
    recall: {right: a, about: nobody-left-to-decide/off/predict}

  - id: plug
    figures: [traffic plain small, workers]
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
    figures: [workers small]
    predict:
      right: a
      outcomes:
        a: 'pods("pay").exists(p, p.status == "Running")'
        b: 'pods("pay").exists(p, p.status == "Unknown")'
        c: 'pods("pay").exists(p, p.status == "Pending")'
        d: 'pods("pay").size() == 0'
      beliefs: {b: [25], c: [26], d: [14]}
    do: {terminal: kubectl get pods}
    see: {right: a}
    after: {}

  - id: heartbeat
    figures: [heartbeats, workers small]
    say: {light: [heartbeats]}

  - id: wait
    figures: [heartbeats worker-3 pay, traffic plain small, workers small]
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
    see: {right: d, replay: given-up}

  - id: told
    figures: [heartbeats worker-3 pay, workers small]
    debrief: [plug, ask, wait]
    rule: {about: told/rule}

  - id: again
    start: first
    do:
      control: any
      # A new pod takes about 30 seconds to get ready and the goal must hold for 20 more, so speed up the wait.
      speed: 4
      goal: '!machine("worker-3").on && failed("pay") == 0'
      holds: 20s
      retry: 'failed("pay") > 0'
      near:
        too-early: >-
          !machine("worker-3").on && !node("worker-3").cordoned
          && deployment("pay").replicas > 1 && failed("pay") > 0
        drained: 'node("worker-3").cordoned && failed("pay") > 0'
        other-service: 'deployment("cart").replicas > 4 && deployment("pay").replicas == 1'
        starting: 'machine("worker-3").on && deployment("pay").replicas > 1 && deployment("pay").ready < 2'
        watched: '!machine("worker-3").on && failed("pay") == 0'
      values:
        lost: 'failed("pay")'
        carts: 'deployment("cart").replicas'
      solution:
        - kubectl scale deployment pay --replicas=2
        - wait 30s
        - power-off worker-3
      also:
        - [kubectl cordon worker-3, kubectl rollout restart deployment pay, wait 2m, power-off worker-3]
      half:
        too-early: [kubectl scale deployment pay --replicas=2, wait 10s, power-off worker-3]
        drained: [kubectl drain worker-3 --ignore-daemonsets --force, power-off worker-3]
        other-service: [kubectl scale deployment cart --replicas=8, wait 30s, power-off worker-3]
        starting: [kubectl scale deployment pay --replicas=2, wait 5s]
        watched: [power-off worker-3]
    after: {}

  - id: other
    start: first
    figures: [heartbeats worker-3 pay known, workers small pay]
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
    figures: [heartbeats worker-3 pay known, workers small pay]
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
    simplified: {}
