# The steps of this lesson. The text is in en.md and ko.md; docs/lessons.md describes the format.
number: 6
minutes: 13
picture: three-not-four
lab: {scenario: default, control_plane: 4}
figures: [vote]
earned: [pod, service, worker, control-plane, deployment, quorum, role-leader, vote]
links:
  - concepts/overview/components
  - concepts/architecture
controls:
  power:
    kind: power
    each: machines("control-plane").map(m, m.name)
  scale:
    kind: button
    run: [kubectl scale deployment web --replicas=7]
  cable:
    kind: switch
    value: reaches("cp-1", "cp-3")
    runs:
      "off": ["partition cp-1,cp-2 cp-3,cp-4"]
      "on": ["partition cp-1,cp-2 cp-3,cp-4 --heal"]
  cable-of-five:
    kind: switch
    value: '["cp-3", "cp-4", "cp-5"].exists(n, reaches("cp-1", n))'
    runs:
      "off": ["partition cp-1,cp-2 cp-3,cp-4,cp-5"]
      "on": ["partition cp-1,cp-2 cp-3,cp-4,cp-5 --heal"]
  ask-a:
    kind: button
    run: [&ask-a "kubectl --server=cp-1:6443 scale deployment web --replicas=3"]
  ask-b:
    kind: button
    run: [&ask-b "kubectl --server=cp-3:6443 scale deployment web --replicas=7"]
  add:
    kind: button
    run: [add-control-plane]
  remove:
    kind: button
    each: '[members()[members().size() - 1].name]'
    run: ["remove-control-plane {item}"]
  building:
    kind: drag
    each: nodes().map(n, n.name).filter(n, n.startsWith("cp-"))
    options: [a, b, c]
    value: >-
      nodes().filter(n, n.name.startsWith("cp-")).map(n, object("Node", n.name).metadata.labels)
      .map(labels, has(labels.pool) ? labels.pool : "")
    run: ["kubectl label node {item} pool={value} --overwrite"]

steps:
  - id: limit
    explanations: never
    controls: [power]
    do:
      speed: 4
      goal: '!writes() && machines("control-plane").filter(m, !m.on).size() == 2 && !machines("control-plane").exists(m, m.booting)'
      holds: 6s
      near:
        booting: &booting 'machines("control-plane").exists(m, m.booting)'
        one: 'machines("control-plane").filter(m, !m.on).size() == 1'
        too-many: 'machines("control-plane").filter(m, !m.on).size() > 2'
        worker: 'machines("worker").exists(m, !m.on)'
      progress: [booting, one]
      solution: [power-off cp-3, power-off cp-4]
      also:
        - [power-off cp-1, power-off cp-2]
      half:
        booting: [reboot cp-1]
        one: [power-off cp-1]
        too-many: [power-off cp-1, power-off cp-2, power-off cp-3]
        worker: [power-off worker-1]
    after: {}

  - id: revive
    figures: [vote votes web]
    controls: [power, scale]
    do:
      speed: 4
      goal: 'deployment("web").replicas >= 7 && writes()'
      holds: 8s
      near:
        booting: *booting
        enough: 'writes() && deployment("web").replicas < 7'
      progress: [booting, enough]
      solution: [power-on zone/a, power-on zone/b, wait 30s, &scale kubectl scale deployment web --replicas=7]
      also:
        - [power-on cp-4, wait 60s, *scale]
      half:
        booting: [power-on cp-3]
        enough: [power-on cp-3, wait 60s]
    after: {}

  - id: gift
    start: first
    figures: [vote]
    recall: {first: true, right: b, about: nobody-left-to-decide/dead-worker/run}

  - id: cable
    figures: [vote buildings]
    controls: [cable]
    predict:
      right: c
      outcomes:
        a: 'members().filter(m, m.leader).size() == 2'
        b: 'writes()'
        c: '!writes() && leader() == ""'
      beliefs: {a: [21], b: [21, 24]}
    do:
      goal: &apart >-
        machines("control-plane").all(m, m.on
        && reaches("cp-1", m.name) == (m.name in ["cp-1", "cp-2"]) && reaches("cp-2", m.name) == (m.name in ["cp-1", "cp-2"]))
      near:
        power: &unpowered 'machines("control-plane").exists(m, !m.on)'
      solution: ["partition cp-1,cp-2 cp-3,cp-4"]
      also:
        - [cut cp-3 cp-1, cut cp-3 cp-2, cut cp-4 cp-1, cut cp-4 cp-2]
      half:
        power: [power-off cp-3]
    run: {for: 6s, speed: 1}
    after: {}

  - id: grow
    start: first
    figures: [vote sizes]
    explanations: always
    controls: [power, add]
    do:
      speed: 8
      goal: 'writes() && members().filter(m, m.voter && !machine(m.name).on).size() >= 2'
      holds: 8s
      near:
        stopped: 'members().filter(m, m.voter && m.up).size() * 2 <= members().filter(m, m.voter).size()'
        joining: 'machines("control-plane").size() > members().filter(m, m.voter).size()'
        untested: 'members().size() >= 5 && members().filter(m, !m.up).size() < 2'
        worker: 'machines("worker").size() > 4'
      progress: [joining, untested]
      values:
        size: 'members().filter(m, m.voter).size()'
        quorum: 'members().filter(m, m.voter).size() / 2 + 1'
      solution: [add-control-plane, wait 90s, power-off cp-3, power-off cp-4]
      also:
        - [power-off cp-1, wait 5s, add-control-plane, wait 90s, power-off cp-2]
      half:
        stopped: [power-off cp-3, power-off cp-4]
        joining: [add-control-plane]
        untested: [add-control-plane, wait 90s]
        worker: [add-worker]
    after: {}

  - id: uneven
    # In this lab, cp-2 starts as the leader, so the leader is on the smaller side.
    start: new
    lab: {control_plane: 5}
    figures: [vote buildings]
    controls: [cable-of-five]
    predict:
      right: b
      outcomes:
        a: 'writes() && members().filter(m, reaches(m.name, leader())).size() == 2'
        b: 'writes() && members().filter(m, reaches(m.name, leader())).size() == 3'
        c: 'members().filter(m, m.leader).size() == 2'
        d: '!writes()'
      beliefs: {a: [24], c: [21], d: [18]}
    do:
      goal: *apart
      near:
        power: *unpowered
      solution: ["partition cp-1,cp-2 cp-3,cp-4,cp-5"]
      also:
        - [cut cp-3 cp-1, cut cp-3 cp-2, cut cp-4 cp-1, cut cp-4 cp-2, cut cp-5 cp-1, cut cp-5 cp-2]
      half:
        power: [power-off cp-3]
    run: {for: 6s, speed: auto}
    after: {}

  - id: ask-a
    figures: &rivals [vote buildings votes web]
    explanations: always
    controls: [ask-a]
    do:
      speed: 4
      terminal: *ask-a
      prints: 'etcdserver: request timed out'
    after: {}

  - id: rivals
    figures: *rivals
    explanations: always
    controls: [ask-b]
    do:
      speed: 4
      goal: 'deployment("web").replicas == 7 && !reaches("cp-1", "cp-3")'
      holds: 6s
      slips:
        minority: 'kubectl --server[= ](https://)?cp-[12]\b.* scale '
      near:
        repaired: 'reaches("cp-1", "cp-3")'
      solution: [*ask-b]
      also:
        - [kubectl scale deployment web --replicas=7]
      half:
        minority: [*ask-a]
        repaired: [heal]
    after: {}

  - id: one-more
    figures: [vote buildings]
    controls: [power]
    predict:
      right: b
      outcomes:
        a: 'writes() && members().size() == 5'
        b: '!writes()'
        c: 'writes() && members().size() < 5'
      beliefs: {a: [22], c: [22]}
    do:
      goal: '["cp-3", "cp-4", "cp-5"].filter(n, !machine(n).on).size() == 1 && !reaches("cp-1", "cp-3") && !reaches("cp-1", "cp-4")'
      near:
        other-side: '!machine("cp-1").on || !machine("cp-2").on'
      solution: [power-off cp-3]
      also:
        - [power-off cp-5]
      half:
        other-side: [power-off cp-1]
    run: {for: 1m, speed: 12}
    after: {}

  - id: reconnect
    figures: [vote buildings]
    controls: [cable-of-five]
    explanations: always
    do:
      speed: 8
      goal: >-
        writes() && members().exists(m, !m.up)
        && machines("control-plane").all(m, !m.on || node(m.name).status == "Ready")
      holds: 4s
      near:
        powered: 'machines("control-plane").all(m, m.on || m.booting)'
      solution: [heal]
      also:
        - [power-on cp-3, wait 30s, power-off cp-4, heal]
      half:
        powered: [power-on cp-3]
    after: {}

  - id: majority
    figures: [vote buildings sizes]
    rule: {about: grow/after}

  - id: your-turn
    figures: [vote sites]
    explanations: always
    controls: [building, add, remove]
    challenge:
      speed: 8
      hints_done:
        - '["a", "b", "c"].all(b, objects("Node", "pool=" + b).filter(n, n.metadata.name.startsWith("cp-")).size() * 2 < members().size())'

  - id: seven
    optional: true
    start: new
    lab: {control_plane: 7}
    figures: [vote votes sizes]
    say: {}
    run:
      acts: [power-off cp-5, power-off cp-6, power-off cp-7, kubectl scale deployment web --replicas=7]
      for: 3s
      speed: 1
    after: {}

  - id: tie
    optional: true
    start: new
    lab: {control_plane: 3}
    figures: [control-plane election]
    explanations: always
    predict:
      right: a
      outcomes:
        a: 'leader() != ""'
        b: 'leader() == ""'
        c: 'false'
      beliefs: {b: [18], c: [19]}
    run:
      acts: [provoke-split-vote]
      for: 2500ms
      speed: auto
      stops:
        - {id: split, when: 'leader() == ""', holds: 200ms}
    after: {}
    simplified: {}
