# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 3
minutes: 13
picture: who-repairs
lab: {scenario: ./three-servers.yaml}
figures: [servers users]
links:
  - docker/engine/containers/start-containers-automatically
  - concepts/overview

steps:
  - id: evening
    recall: {first: true, right: c, about: build-once-run-anywhere/lose/do}
    say: {light: [pod/web]}

  - id: crash
    predict:
      right: a
      outcomes:
        a: 'answers("shop.local/") && container("server-a/web").restarts > 0'
        b: '!containers("").exists(c, c.running)'
        c: 'containers("server-b").size() + containers("server-c").size() > 0'
      beliefs: {b: [3]}
    do:
      control: kill-container web
      goal: 'container("server-a/web").restarts > 0'
      near:
        by-hand: 'container("server-a/web").status == "exited"'
      solution: [kill-container web]
      also:
        - [kill-container server-a/web]
      half:
        by-hand: [docker stop web]
      # At full speed, the restart is too quick to see.
      speed: 0.25
    run:
      for: 2s
      speed: 0.5
    after: {light: [pod/web]}

  - id: night
    predict:
      right: c
      outcomes:
        a: 'answers("shop.local/") && container("server-a/web").running'
        b: 'answers("shop.local/") && !container("server-a/web").running'
        c: '!answers("shop.local/")'
      beliefs: {a: [7], b: [7]}
    do:
      control: power server-a
      goal: '!machine("server-a").on'
      near:
        other: '!machine("server-b").on || !machine("server-c").on'
      solution: [power-off server-a]
      also:
        - [shut-down server-a]
      half:
        other: [power-off server-b]
    run:
      for: 30m
      speed: 100
      stops:
        - id: dark
          when: 'failing("shop.local/") > 0'
          holds: 10s
          light: [users]
      values: {lost: 'failed("shop.local/", "night")'}
    see: {right: b}
    after: {light: [server-b, server-c]}

  - id: help
    do:
      control: terminal
      draft: docker -c server-a run -d --name web -p 8080:8080 --restart always shop.local/web:1.4
      goal: 'answers("shop.local/") && !machine("server-a").on'
      near:
        back: 'machine("server-a").on || machine("server-a").booting'
        no-port: >-
          (containers("server-b") + containers("server-c"))
          .exists(c, c.running && !c.ports.exists(p, p == 8080))
      slips:
        no-power: 'docker (?!.*server-[bc])'
        no-image: 'docker .*\brun\b(?!.*shop\.local/web:1\.4)'
      values:
        remove: >-
          (containers("server-b") + containers("server-c"))
          .filter(c, c.running && !c.ports.exists(p, p == 8080))
          .map(c, "docker -c " + c.server + " rm -f " + c.name)
      solution:
        # An earlier attempt may have taken the container name.
        - >-
          docker -c server-b rm -f web $(docker -c server-b ps -aq);
          docker -c server-b run -d --name web -p 8080:8080 --restart always shop.local/web:1.4
      also:
        - [docker -c server-c run -d -p 8080:8080 shop.local/web:1.4]
        # The third hint must work after an attempt that took the name.
        - - docker -c server-b run -d --name web shop.local/web:1.4
          - docker -c server-b rm -f web $(docker -c server-b ps -aq)
          - docker -c server-b run -d --name web -p 8080:8080 --restart always shop.local/web:1.4
      half:
        no-port: [docker -c server-b run -d --name web shop.local/web:1.4]
        no-power: [docker -c server-a run -d --name web -p 8080:8080 --restart always shop.local/web:1.4]
        no-image: [docker -c server-b run web]
        back: [power-on server-a]
    after: {light: [serving]}

  - id: morning
    predict:
      right: c
      outcomes:
        a: 'containers("").filter(c, c.running).size() == 1 && !container("server-a/web").running'
        b: 'containers("").filter(c, c.running).size() == 1 && container("server-a/web").running'
        c: 'containers("").filter(c, c.running).size() > 1'
      beliefs: {a: [29]}
    run:
      acts: [power-on server-a]
      # Traffic reaches the container shortly after it starts responding.
      until: 'container("server-a/web").requests > 0'
      limit: 2m
      speed: 8
    after: {light: [serving]}

  - id: grown
    start: new
    lab: {scenario: ./deploy-script.yaml}
    figures: [servers]
    do: {terminal: cat deploy.sh}
    after: {}

  - id: script
    figures: [servers]
    do:
      terminal: sh deploy.sh
    run:
      until: 'containers("").filter(c, c.serves).size() == 6'
      limit: 1m
      speed: 4
    after: {}

  - id: weeks
    figures: [servers]
    predict:
      right: c
      outcomes:
        a: 'containers("").size() > 6'
        b: 'containers("").size() == 6 && containers("").all(c, c.running)'
        c: 'containers("").filter(c, c.running).size() == 4'
    run:
      acts: [power-off server-b]
      for: 10m
      speed: 100
    after: {light: [server-b]}

  - id: kubernetes
    start: new
    lab: {adds: ./same-night.yaml}
    figures: [servers users web]
    say: {light: [control-plane]}
    predict:
      right: b
      outcomes:
        a: 'answers("web") && seconds("kubernetes") < 10'
        b: 'answers("web") && seconds("kubernetes") >= 10'
        c: '!answers("web")'
    do:
      control: power worker-1
      goal: '!machine("worker-1").on'
      near:
        other: '!machine("worker-2").on || !machine("worker-3").on'
      solution: [power-off worker-1]
      also:
        - [shut-down worker-1, wait 60s]
      half:
        other: [power-off worker-2]
    run:
      until: 'answers("web") && pods("web").exists(p, p.ready && p.node != "worker-1")'
      limit: 15m
      speed: 40
      stops:
        - id: noticed
          when: 'node("worker-1").status == "NotReady"'
          light: [worker-1]
      values: {took: 'seconds("kubernetes")'}
    after: {light: [new-pods]}

  - id: told
    figures: [servers users web]
    debrief: [crash, night, morning, weeks, kubernetes]
    rule: {about: kubernetes/after}

  - id: room
    start: new
    figures: [servers memory]
    predict:
      right: c
      outcomes:
        a: 'containers("server-b").size() > 0 || containers("server-c").size() > 0'
        b: 'containers("server-a").exists(c, c.status == "created")'
        c: >-
          containers("server-a").exists(c, c.oom)
          && containers("server-b").size() + containers("server-c").size() == 0
      beliefs: {a: [12]}
    run:
      acts:
        - docker run -q -d --name catalog-1 shop.local/catalog
        - docker run -q -d --name catalog-2 shop.local/catalog
        - docker run -q -d --name catalog-3 shop.local/catalog
        - docker run -q -d --name catalog-4 shop.local/catalog
      until: >-
        containers("server-a").filter(c, c.oom).size() == 2
        && containers("server-a").all(c, c.oom || c.serves)
      limit: 30s
      speed: 0.25
    after: {light: [server-a]}
    simplified: {}
