# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 6
minutes: 12
picture: three-not-four
lab: {scenario: default, control_plane: 4}
figures: [control-plane count]
earned: [pod, service, worker, control-plane, deployment, quorum, role-leader, vote]
links:
  - concepts/overview/components
  - concepts/architecture

steps:
  - id: gift
    figures: [control-plane]
    recall: {first: true, right: b, about: nobody-left-to-decide/dead-worker/run}
    say: {light: [cp-4]}

  - id: first-plug
    explanations: never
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
    run: {for: 4s, speed: 2}

  - id: seventh
    figures: [control-plane votes web]
    explanations: never
    say: {}
    run:
      acts: [kubectl scale deployment web --replicas=7]
      until: 'pods("web").filter(p, p.ready).size() == 7'
      limit: 1m
      speed: 2
    after: {light: [new-pods]}

  - id: second-plug
    figures: [control-plane votes web]
    do:
      control: power cp-2
      # The change has to reach the leader before it steps down, a second or two after the goal.
      speed: 0.25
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
      for: 10s
      speed: 2
    see:
      outcomes:
        a: 'pods("web").size() == 6'
        b: 'pods("web").size() == 7'
        c: 'pods("web").size() == 8'
    after: {}

  - id: excavator
    start: first
    figures: [control-plane buildings]
    explanations: always
    say: {}
    predict:
      right: c
      outcomes:
        a: 'members().filter(m, m.leader).size() == 2'
        b: 'writes()'
        c: '!writes() && leader() == ""'
      beliefs: {a: [21], b: [21, 24]}
    run:
      acts: [cut cp-1 cp-3, cut cp-1 cp-4, cut cp-2 cp-3, cut cp-2 cp-4]
      for: 6s
      speed: 1
    after: {}

  - id: told
    figures: [control-plane buildings sizes]
    debrief: [first-plug, excavator]
    rule: {about: odd/say}

  - id: five
    start: first
    figures: [control-plane count sizes cp-5]
    explanations: always
    do:
      control: add-control-plane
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
      speed: 12
    after: {}

  - id: two-down
    figures: [control-plane votes web]
    explanations: always
    run:
      acts: [power-off cp-4, power-off cp-5, sleep 3 && kubectl scale deployment web --replicas=7]
      until: 'pods("web").filter(p, p.ready).size() == 7'
      limit: 1m
      speed: 2
    after: {}

  - id: island
    # In this lab, cp-2 starts as the leader, so the leader is on the smaller side.
    start: new
    lab: {control_plane: 5}
    figures: [control-plane buildings election]
    explanations: always
    predict:
      right: b
      outcomes:
        a: 'writes() && members().filter(m, reaches(m.name, leader())).size() == 2'
        b: 'writes() && members().filter(m, reaches(m.name, leader())).size() == 3'
        c: 'members().filter(m, m.leader).size() == 2'
        d: '!writes()'
      beliefs: {a: [24], c: [21], d: [18]}
    run:
      acts:
        - cut cp-1 cp-3
        - cut cp-1 cp-4
        - cut cp-1 cp-5
        - cut cp-2 cp-3
        - cut cp-2 cp-4
        - cut cp-2 cp-5
      for: 6s
      speed: 1
    after: {}

  - id: survivors
    figures: [control-plane buildings]
    predict:
      right: b
      outcomes:
        a: 'writes() && members().size() == 5'
        b: '!writes()'
        c: 'writes() && members().size() < 5'
      beliefs: {a: [22], c: [22]}
    run:
      acts: [power-off cp-3]
      for: 1m
      speed: 12
    after: {}

  - id: seven
    start: new
    lab: {control_plane: 7}
    figures: [control-plane votes sizes]
    say: {}
    run:
      acts: [power-off cp-5, power-off cp-6, power-off cp-7, kubectl scale deployment web --replicas=7]
      for: 3s
      speed: 1
    after: {}

  - id: odd
    figures: [control-plane small sizes]
    say: {}

  - id: tie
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
      speed: 0.25
      stops:
        - {id: split, when: 'leader() == ""', holds: 200ms}
    after: {}
    simplified: {}
