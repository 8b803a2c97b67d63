# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 5
minutes: 13
picture: nobody-decides
lab: {scenario: default}
figures: [control-plane paths api kubelets web pay]
earned: [pod, service, worker, control-plane, deployment, queue, phase-pend, taint]
links:
  - concepts/overview/components
  - concepts/architecture
  - tasks/debug/debug-cluster

steps:
  - id: fuse
    figures: [control-plane, workers small web pay]
    recall: {first: true, right: b, about: who-decides-who-works/later/run}
    say: {light: [control-plane]}

  - id: off
    figures: [control-plane paths web pay]
    say: {light: [service/web, service/pay]}
    predict:
      right: a
      outcomes:
        a: 'answers("web") && answers("cart") && answers("pay")'
        b: 'failing("web") > 0 && failing("cart") > 0 && failing("pay") > 0'
        c: 'answers("web") && failing("pay") > 0'
        d: 'failing("web") > 0 && !(failing("cart") > 0 && failing("pay") > 0)'
      beliefs: {b: [15], c: [15], d: [15]}
    run:
      acts: [power-off cp-1, power-off cp-2, power-off cp-3]
      for: 5m
      speed: 30
      stops:
        - id: dark
          when: '!machines("control-plane").exists(m, m.on)'
          light: [control-plane]
      values:
        served: 'answered("web") + answered("pay")'
    see: {right: c}
    after: {}

  - id: wish
    figures: [control-plane paths api web pay]
    predict:
      right: c
      outcomes:
        a: 'pods("web").filter(p, p.running).size() == 8'
        b: 'deployment("web").replicas == 8 && pods("web").filter(p, p.running).size() < 8'
        c: 'deployment("web").replicas == 6'
      beliefs: {a: [15], b: [11]}
    do: {terminal: kubectl scale deployment web --replicas=8}
    run: {for: 5s, speed: 2}
    after: {light: [api-server]}

  - id: broken
    predict:
      right: b
      outcomes:
        a: 'pods("pay").exists(p, p.running) && pods("web").filter(p, p.running).size() == 6'
        b: 'pods("pay").exists(p, p.running) && pods("web").filter(p, p.running).size() == 4'
        c: '!pods("pay").exists(p, p.running) && pods("web").filter(p, p.running).size() == 6'
        d: '!pods("pay").exists(p, p.running) && pods("web").filter(p, p.running).size() == 4'
      beliefs: {a: [7, 9], d: [15]}
    run:
      acts: [kill-container pay, power-off worker-2]
      for: 10m
      speed: 60
      stops:
        - id: crashed
          when: '!machine("worker-2").on && !pods("pay").exists(p, p.running)'
          # The kubelet has noticed the crash by then, and hasn't restarted the container yet.
          holds: 300ms
          light: [worker-2, pod/pay]
        - id: restarted
          when: 'seconds() >= 2 && pods("pay").exists(p, p.running)'
          light: [pod/pay]
    after: {light: [kubelet]}

  - id: told
    debrief: [off, wish, broken]
    rule: {about: off/after}

  - id: back
    do:
      control: any
      speed: 2
      commands:
        - power-on cp-1
        - power-on cp-2
        - power-on cp-3
        - power-on worker-2
        - kubectl scale deployment web --replicas=8
      goal: 'writes() && deployment("web").replicas == 8 && machine("worker-2").on'
      near:
        starting: '!writes() && machines("control-plane").filter(m, m.on || m.booting).size() > 1'
        alone: 'members().filter(m, m.up).size() == 1'
        forgotten: 'writes() && deployment("web").replicas == 6'
        dark-worker: >-
          writes() && deployment("web").replicas == 8
          && !machine("worker-2").on && !machine("worker-2").booting
      solution:
        - power-on cp-1
        - power-on cp-2
        - power-on cp-3
        - power-on worker-2
        - wait 30s
        - kubectl scale deployment web --replicas=8
      also:
        - [power-on cp-2, power-on cp-3, wait 30s, kubectl scale deployment web --replicas=8, power-on worker-2, wait 30s]
      half:
        starting: [power-on cp-1, power-on cp-2]
        alone: [power-on cp-1, wait 30s]
        forgotten: [power-on cp-1, power-on cp-2, power-on worker-2, wait 30s]
        dark-worker: [power-on cp-1, power-on cp-2, wait 30s, kubectl scale deployment web --replicas=8]
    run:
      # Two control plane nodes are enough for the goal, so don't wait for the third.
      until: 'pods("web").filter(p, p.running && p.ready).size() == 8'
      limit: 3m
      speed: 8
    after: {}

  - id: spare
    start: first
    figures: [control-plane taints, workers small web pay]
    say: {}
    predict:
      right: b
      outcomes:
        a: '!pods("web").exists(p, p.node.startsWith("cp-"))'
        b: >-
          pods("web").exists(p, p.node == "cp-1")
          && !pods("web").exists(p, p.node == "cp-2" || p.node == "cp-3")
        c: 'pods("web").exists(p, p.node == "cp-2" || p.node == "cp-3")'
      beliefs: {a: [16], c: [16]}
    do: {terminal: kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane-}
    run:
      acts: [kubectl scale deployment web --replicas=13]
      for: 10s
      speed: 2
    after: {light: [cp-1]}

  - id: one
    start: new
    lab: {control_plane: 1}
    figures: [control-plane small, workers small web]
    predict:
      right: a
      outcomes:
        a: 'deployment("web").ready == 20'
        b: 'deployment("web").ready > 6 && deployment("web").ready < 20'
        c: 'deployment("web").ready <= 6'
      beliefs: {b: [17], c: [17]}
    run:
      acts:
        - add-worker
        - add-worker
        - add-worker
        - add-worker
        # Let the workers start first, so that all eight get pods.
        - sleep 35 && kubectl scale deployment web --replicas=20
      for: 1m
      speed: 8
    after: {light: [cp-1]}
    simplified: {}
