# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 1
minutes: 12
picture: container-or-vm
lab: {scenario: ./two-servers.yaml}
figures: [servers memory]
earned: [container]
links:
  - docker/get-started/docker-concepts/the-basics/what-is-a-container
  - concepts/containers
controls:
  container:
    kind: button
    run: [docker -c server-b run -d shop.local/catalog]

steps:
  - id: conflict
    start: new
    lab: {scenario: ./one-library.yaml}
    figures: [servers libraries server-a]
    say: {light: [pod/chat]}
    predict:
      right: b
      outcomes:
        a: 'container("server-a/blog").running && container("server-a/chat").running'
        b: '!container("server-a/blog").running && container("server-a/chat").running'
        c: 'container("server-a/blog").running && !container("server-a/chat").running'
    run:
      acts:
        # One line, so that the restart waits for the upgrade.
        - docker exec blog sh -c 'echo 3 > /libraries/Flask' && docker restart -t 0 blog chat
      for: 2s
      speed: 1
    after: {light: [pod/blog]}

  - id: boxed
    figures: [servers libraries]
    do:
      terminal: docker -c server-b run -d --name blog team.local/blog
      slips:
        typo: 'docker .*\brun\b(?!.*team\.local/blog\s*$)'
      half:
        typo: [docker -c server-b run -d --name blog team.local/blgo]
    run:
      until: 'container("server-b/blog").running'
      limit: 30s
      speed: 1
    after: {light: [server-b]}

  - id: together
    figures: [servers libraries]
    predict:
      right: a
      outcomes:
        a: 'container("server-b/blog").running && container("server-b/chat").running'
        b: '!container("server-b/blog").running && container("server-b/chat").running'
        c: '!container("server-b/chat").running'
    do:
      terminal: docker -c server-b run -d --name chat team.local/chat
      slips:
        typo: 'docker .*\brun\b(?!.*team\.local/chat\s*$)'
      half:
        typo: [docker -c server-b run -d --name chat team.local/caht]
    run:
      until: 'container("server-b/chat").running && container("server-b/chat").age >= 1'
      limit: 30s
      speed: 1
    after: {light: [server-b]}

  - id: two
    start: new
    say: {}

  - id: sixth
    predict:
      right: c
      outcomes:
        a: 'seconds() < 10'
        b: 'seconds() >= 10 && seconds() - seconds("quick") >= 10'
        c: 'seconds() >= 10 && seconds() - seconds("quick") < 10'
      beliefs: {a: [1], b: [1]}
    run:
      acts:
        - add-vm server-a shop.local/catalog
        - docker -c server-b run -d --name catalog-6 shop.local/catalog
      until: 'server("server-a").serving_vms == 6'
      limit: 1m
      speed: 2
      stops:
        - id: quick
          when: 'container("catalog-6").serves'
          light: [pod/catalog-6, vm-6]
      values: {took: 'seconds()'}
    see: {right: b}
    after: {light: [vm-6]}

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
    see: {right: b}
    after: {light: [server-a]}

  - id: kernel
    start: new
    lab: {scenario: ./two-systems.yaml}
    figures: [servers kernel server-b]
    say: {light: [system]}
    do:
      terminal: docker -c server-b run --rm alpine uname -r
    run: {for: 3s, speed: 1}
    see: {right: b}
    after: {light: [system]}

  - id: risk
    figures: [servers kernel]
    say: {}
    see: {right: b}
    after: {}

  - id: ends
    figures: [servers kernel server-b]
    predict:
      right: b
      outcomes:
        a: 'container("hello").running'
        b: 'container("hello").status == "exited" && container("hello").restarts == 0'
        c: 'container("hello").restarts > 0'
      beliefs: {a: [3]}
    do:
      terminal: docker -c server-b run --name hello alpine echo Hello
    run:
      for: 10s
      speed: 4
    after: {light: [pod/hello]}

  - id: told
    figures: [servers kernel]
    debrief: [conflict, together, sixth, full, ends]
    rule: {about: full/after}

  - id: smaller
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
