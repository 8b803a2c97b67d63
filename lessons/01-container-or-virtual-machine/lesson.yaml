# The steps of this lesson. The text is in en.md and ko.md; docs/lessons.md describes the format.
number: 1
minutes: 13
picture: container-or-vm
lab: {scenario: ./two-servers.yaml}
figures: [servers systems]
earned: [container]
links:
  - docker/get-started/docker-concepts/the-basics/what-is-a-container
  - concepts/containers
controls:
  flask:
    kind: choice
    options: [2, 3]
    value: 'container("server-a/chat").running ? 3 : 2'
    run: ["sh install-flask.sh {value}"]
  vm:
    kind: button
    run: [add-vm server-a shop.local/catalog]
  container:
    kind: button
    run: [docker -c server-b run -d shop.local/catalog]
  remove-vm:
    kind: button
    each: machines("vm").map(m, m.name)
    run: ["remove-vm {item}"]
  attack-vm:
    kind: button
    run: [&attack-vm power-off vm-1]
  attack-container:
    kind: button
    run: [&attack-container power-off server-b]

steps:
  - id: versions
    start: new
    lab: {scenario: ./one-library.yaml, adds: ./installer.yaml}
    figures: [servers libraries server-a]
    controls: [flask]
    do:
      goal: 'container("server-a/chat").running && !container("server-a/blog").running'
      holds: 1s
      solution: [sh install-flask.sh 3]
      half: {same-version: [sh install-flask.sh 2]}
      also:
        - [sh install-flask.sh 2, sh install-flask.sh 3]
    after: {}

  - id: boxed
    figures: [servers libraries]
    do:
      terminal: docker run -d --name blog team.local/blog
      slips:
        typo: 'docker .*\brun\b(?!.*team\.local/blog\s*$)'
      half:
        typo: [docker run -d --name blog team.local/blgo]
    run:
      until: 'container("server-b/blog").running'
      limit: 30s
      speed: 1
    after: {light: [server-b]}

  - id: beside
    figures: [servers libraries]
    predict:
      right: a
      outcomes:
        a: 'container("server-b/blog").running'
        b: '!container("server-b/blog").running'
        c: '!containers("server-b").exists(c, c.running && c.image.contains("chat"))'
    do:
      control: terminal
      goal: '["blog", "chat"].all(app, containers("server-b").exists(c, c.running && c.image.contains(app)))'
      holds: 1s
      near:
        same-app: 'containers("server-b").filter(c, c.image.contains("blog")).size() > 1'
        other-server: 'containers("server-a").size() > 2'
      solution: [docker run -d --name chat team.local/chat]
      also:
        - [docker -c server-b run -d team.local/chat]
      half:
        same-app: [docker run -d --name chat team.local/blog]
        other-server: [docker -c server-a run -d team.local/chat]
    after: {light: [server-b]}

  - id: race
    start: new
    controls: [vm, container]
    predict:
      right: c
      outcomes:
        a: 'seconds() < 10'
        b: 'seconds() >= 10 && containers("server-b").exists(c, c.running && c.age > 10 && !c.serves)'
        c: 'seconds() >= 10 && !containers("server-b").exists(c, c.running && c.age > 10 && !c.serves)'
      beliefs: {a: [1], b: [1]}
    do:
      speed: 3
      goal: 'server("server-a").serving_vms >= 6 && containers("server-b").filter(c, c.serves).size() >= 6'
      near:
        booting: 'server("server-a").serving_vms < 6 && machine("vm-6").booting'
      progress: [booting]
      solution: [add-vm server-a shop.local/catalog, docker -c server-b run -d shop.local/catalog]
      also:
        - [docker -c server-b run -d --name catalog-6 shop.local/catalog, add-vm server-a shop.local/catalog]
      half:
        booting: [add-vm server-a shop.local/catalog]
    after:
      light: [vm-6]
      moment: {when: 'machine("vm-6").booting && containers("server-b").filter(c, c.serves).size() >= 6', holds: 3s}

  - id: full
    controls: [container]
    predict:
      right: c
      outcomes:
        a: 'server("server-b").containers <= 8'
        b: 'server("server-b").containers > 8 && server("server-b").containers <= 18'
        c: 'server("server-b").containers > 18 && server("server-b").containers <= 50'
        d: 'server("server-b").containers > 50'
      beliefs: {a: [1]}
    do:
      control: fill server-b shop.local/catalog
      # Too little memory is left for another copy.
      goal: 'server("server-b").free < 256'
      holds: 1s
      near:
        other-server: '!server("server-b").on'
      values: {copies: 'server("server-b").containers'}
      solution: [fill server-b shop.local/catalog]
      also:
        - [docker -c server-b run -d shop.local/catalog, fill server-b shop.local/catalog]
      half:
        other-server: [power-off server-b]
    after: {light: [server-a]}

  - id: inside
    start: new
    lab: {scenario: ./two-systems.yaml}
    figures: [servers kernel]
    do:
      terminal: docker -c server-b exec web uname -r
    after: {light: [server-b]}

  - id: attack
    figures: [servers kernel]
    controls: [attack-vm, attack-container]
    predict:
      right: b
      outcomes:
        a: 'machine("vm-2").on && container("server-b/pay").running'
        b: 'machine("vm-2").on && !container("server-b/pay").running'
        c: '!machine("vm-2").on'
    do:
      goal: '!machine("vm-1").on && !machine("server-b").on && machine("vm-2").on'
      holds: 1s
      near:
        victim: '!machine("vm-2").on'
        vm-only: '!machine("vm-1").on && machine("server-b").on'
        container-only: 'machine("vm-1").on && !machine("server-b").on'
      progress: [vm-only, container-only]
      solution: [*attack-vm, *attack-container]
      also:
        - [*attack-container, *attack-vm]
      half:
        victim: [power-off server-a]
        vm-only: [*attack-vm]
        container-only: [*attack-container]
    after: {light: [server-a, server-b]}

  - id: told
    figures: [servers kernel]
    rule: {about: full/after}

  - id: your-turn
    controls: [remove-vm]
    challenge:
      hints_done:
        - '!server("server-a").vm_images.exists(i, i.contains("catalog")) && server("server-a").vm_images.size() > 0'

  - id: finishes
    optional: true
    start: new
    lab: {scenario: ./two-systems.yaml}
    figures: [servers kernel server-b]
    predict:
      right: b
      outcomes:
        a: 'container("hello").running'
        b: 'container("hello").status == "exited" && container("hello").restarts == 0'
        c: 'container("hello").restarts > 0'
      beliefs: {a: [3]}
    run:
      acts: [docker -c server-b run --name hello alpine echo Hello]
      for: 10s
      speed: 4
    after: {light: [pod/hello]}

  - id: listed
    optional: true
    figures: [servers kernel server-b]
    do:
      terminal: docker -c server-b ps -a
    after: {light: [pod/hello]}

  - id: smaller
    optional: true
    start: new
    lab: {scenario: ./empty-servers.yaml}
    predict:
      right: b
      outcomes:
        a: 'server("server-a").vms <= 7 && server("server-b").containers <= 40'
        b: 'server("server-a").vms <= 7 && server("server-b").containers > 40'
        c: 'server("server-a").vms > 7 && server("server-b").containers > 40'
      beliefs: {a: [1], c: [1]}
    run:
      acts:
        - add-vm server-a shop.local/pay
        - add-vm server-a shop.local/pay
        - add-vm server-a shop.local/pay
        - add-vm server-a shop.local/pay
        - add-vm server-a shop.local/pay
        - add-vm server-a shop.local/pay
        - fill server-b shop.local/pay
      # Wait until every app is serving, so the step doesn't end on sixty starting containers.
      until: >-
        server("server-b").full && server("server-a").serving_vms == 6
        && containers("server-b").all(c, c.serves)
      limit: 2m
      speed: 4
      values:
        machines: 'server("server-a").vms'
        copies: 'server("server-b").containers'
    after: {}
    simplified: {}
