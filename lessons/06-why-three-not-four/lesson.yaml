# The steps of this lesson. The text is in en.md and ko.md; docs/lessons.md describes the format.
number: 6
minutes: 9
picture: three-not-four
lab: {scenario: default, control_plane: 4}
shows: [users, services, nodes-of-control-plane]
earned: [pod, service, worker, control-plane, deployment, quorum, role-leader, vote]
links:
  - concepts/overview/components
  - concepts/architecture

steps:
  - id: gift
    say: {light: [cp-4]}
    recall: {right: b}

  - id: first-plug
    predict:
      right: b
      decided: second-plug
      outcomes:
        a: 'deployment("web").replicas == 6'
        b: 'deployment("web").replicas == 7 && !writes()'
        c: 'writes() && members().filter(m, m.up).size() == 2'
        d: 'writes() && members().filter(m, m.up).size() == 1'
      beliefs: {a: [18], c: [18], d: [24]}
    do:
      control: power cp-3
      goal: 'machines("control-plane").exists(m, !m.on)'
      near:
        worker: 'machines("worker").exists(m, !m.on)'
      values: {off: 'machines("worker").filter(m, !m.on).map(m, m.name)'}
      solution: [power-off cp-3]
      also:
        - [shut-down cp-3, wait 60s]
      half:
        worker: [power-off worker-1]
    run: {for: 4s, speed: 1}

  - id: seventh
    say: {}
    run:
      acts: [kubectl scale deployment web --replicas=7]
      until: 'pods("web").filter(p, p.ready).size() == 7'
      limit: 2m
      speed: auto
    after: {light: [new-pods]}

  - id: second-plug
    do:
      control: power cp-2
      goal: 'machines("control-plane").filter(m, !m.on).size() == 2'
      near:
        back-on: '!machines("control-plane").exists(m, !m.on)'
      solution: [power-off cp-2]
      also:
        - [shut-down cp-2, wait 60s]
      half:
        back-on: [power-on cp-3, wait 30s]
    run:
      acts: [kubectl scale deployment web --replicas=8]
      for: 8s
      speed: 1
    see:
      outcomes:
        a: 'pods("web").size() == 6'
        b: 'pods("web").size() == 7'
        c: 'pods("web").size() == 8'
    after: {light: [cp-1, cp-4]}

  - id: excavator
    start: first
    predict:
      right: c
      outcomes:
        a: 'members().filter(m, m.leader).size() == 2'
        b: 'writes()'
        c: '!writes() && leader() == ""'
      beliefs: {a: [21], b: [21, 24]}
    run:
      acts: [cut cp-1 cp-3, cut cp-1 cp-4, cut cp-2 cp-3, cut cp-2 cp-4]
      for: 8s
      speed: 1
    after: {}

  - id: told
    debrief: [first-plug, excavator]
    rule: {}

  - id: five
    start: first
    do:
      control: any
      goal: 'machines("control-plane").size() >= 5'
      near:
        worker: 'machines("worker").size() > 4'
        fewer: 'machines("control-plane").size() < 4'
      solution: [add-control-plane]
      also:
        - [add-control-plane, wait 60s, add-control-plane]
      half:
        worker: [add-worker]
        fewer: [remove-control-plane cp-1, wait 10s]
    run:
      # Wait past the new member's promotion, so that the other members learn about it too.
      until: >-
        members().filter(m, m.voter && m.up).size() >= 5
        && machines("control-plane").all(m, m.stopped.size() == 0)
      limit: 5m
      speed: auto
      values: {leader: 'leader()'}
    after: {}

  - id: island
    shows: [users, services, nodes-of-control-plane, leader]
    predict:
      right: b
      outcomes:
        a: 'writes() && leader() in ["cp-4", "cp-5"]'
        b: 'writes() && leader() in ["cp-1", "cp-2", "cp-3"]'
        c: 'members().filter(m, m.leader).size() == 2'
        d: '!writes()'
      beliefs: {a: [24], c: [21], d: [18]}
    run:
      acts:
        - cut cp-4 cp-1
        - cut cp-4 cp-2
        - cut cp-4 cp-3
        - cut cp-5 cp-1
        - cut cp-5 cp-2
        - cut cp-5 cp-3
      for: 8s
      speed: 1
    after: {}

  - id: survivors
    shows: [users, services, nodes-of-control-plane, leader]
    predict:
      right: b
      outcomes:
        a: 'writes() && members().size() == 5'
        b: '!writes()'
        c: 'writes() && members().size() < 5'
      beliefs: {a: [22], c: [22]}
    run:
      acts: [power-off cp-1]
      for: 1m
      speed: 12
    after: {}

  - id: tie
    start: new
    lab: {control_plane: 3}
    shows: [users, services, nodes-of-control-plane, leader]
    predict:
      right: a
      outcomes:
        a: 'leader() != ""'
        b: 'leader() == ""'
        c: 'false'
      beliefs: {b: [18], c: [19]}
    run: {acts: [provoke-split-vote], for: 4s, speed: 0.5}
    after: {}
    simplified: {}
