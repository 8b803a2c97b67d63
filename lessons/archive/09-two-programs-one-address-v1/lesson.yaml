# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 9
minutes: 13
picture: one-address
lab: {scenario: default, adds: ./raffle.yaml}
earned: [pod, worker, deployment]
links:
  - concepts/workloads/pods
  - concepts/workloads/pods/pod-lifecycle
controls:
  home:
    kind: drag
    each: '["tickets"]'
    value: '[deployment("web").images.size() > 1 ? "web" : "raffle"]'
    runs:
      web:
        - &remove >-
          kubectl patch deployment raffle --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
        - &add >-
          kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/-",
          "value":{"name":"tickets","image":"ghcr.io/shop/tickets:1.0","ports":[{"containerPort":9000}]}}]'
      raffle: [kubectl rollout undo deployment web, kubectl rollout undo deployment raffle]
  call:
    kind: button
    run:
      - &call kubectl exec deploy/web -c web -- curl localhost:9000
  crash:
    kind: button
    run: [kill-container raffle tickets]
  replicas:
    kind: slider
    options: [1, 2, 3]
    value: deployment("raffle").replicas
    run: ["kubectl scale deployment raffle --replicas={value}"]

steps:
  - id: move
    figures: [pod web raffle calls]
    controls: [call, home]
    do:
      speed: 4
      # The next number is 1 until the learner has taken a ticket.
      goal: >-
        request("http://localhost:9000/", "web").code == 200
        && !request("http://localhost:9000/", "web").body.contains("number 1.")
      near:
        moving: 'pods("web").size() > 1'
        moved: 'request("http://localhost:9000/", "web").code == 200'
      progress: [moving, moved]
      solution: [*remove, *add, wait 1m, *call]
      also:
        - [*add, wait 1m, *call]
      half:
        moving: [*add]
        moved: [*add, wait 1m]
    after: {light: [address]}

  - id: raffle
    start: first
    figures: [pod raffle]
    recall: {first: true, right: b, about: you-only-say-how-many/crash/predict}

  - id: inside
    figures: [pod raffle calls]
    do: {terminal: 'kubectl exec deploy/raffle -c page -- curl localhost:9000'}
    after: {light: [address]}

  - id: by-address
    figures: [pod web raffle calls]
    do:
      terminal: 'kubectl exec deploy/web -- curl 10.244.11.2:9000'
      prints: 'ticket number \d+'
    after: {light: [address]}

  - id: volume
    start: new
    figures: [pod raffle volumes]
    do:
      terminal: 'kubectl exec deploy/raffle -c page -- cat /shared/prize.txt'
      prints: 'wins a bicycle'
    after: {light: [volumes]}

  - id: crash
    controls: [crash]
    figures: [pod raffle uptime]
    predict:
      right: c
      outcomes:
        a: 'pods("raffle").exists(p, p.age < 60)'
        b: 'pods("raffle").exists(p, p.age >= 60 && p.restarts == 2)'
        c: 'pods("raffle").exists(p, p.age >= 60 && p.restarts == 1)'
      beliefs: {a: [41], b: [39]}
    do:
      # At normal speed, the container is back before the learner has seen it stop.
      speed: 0.3
      goal: 'pods("raffle").exists(p, p.restarts > 0)'
      near:
        deleted: 'pods("raffle").exists(p, p.age < 60)'
      solution: [kill-container raffle tickets]
      also:
        - [kill-container raffle page]
      half:
        deleted: [kubectl delete pod -l app=raffle]
    run: {for: 10s, speed: 2}
    after: {light: [address, container/tickets]}

  - id: copies
    figures: [pod raffle small]
    controls: [replicas]
    predict:
      right: c
      outcomes:
        a: 'pods("raffle").filter(p, p.ready).size() == 1'
        b: 'false'
        c: 'pods("raffle").filter(p, p.ready).size() == 3'
      beliefs: {a: [40], b: [40]}
    do:
      speed: 4
      goal: 'deployment("raffle").replicas == 3 && deployment("raffle").ready == 3'
      near:
        other: '!(deployment("raffle").replicas in [1, 3])'
      values: {count: 'deployment("raffle").replicas'}
      solution: [kubectl scale deployment raffle --replicas=3]
      also:
        - [kubectl scale deployment raffle --replicas=2, kubectl scale deployment raffle --replicas=3]
      half:
        other: [kubectl scale deployment raffle --replicas=2]
    after: {light: [container/tickets]}

  - id: told
    figures: [pod raffle small]
    rule: {about: crash/after}

  - id: your-turn
    figures: ["pod {app} backup volumes"]
    challenge:
      speed: 4
      hints_done:
        - 'deployment("{app}").images.size() > 1'

  - id: settings
    optional: true
    start: first
    figures: [pod web raffle small]
    say: {light: [pod/raffle]}
    predict:
      right: c
      outcomes:
        a: >-
          curl("web", "http://10.244.11.2:8080/")[0] != ""
          && !pods("raffle").exists(p, p.node == "worker-1")
        b: >-
          curl("web", "http://10.244.11.2:8080/")[0] != ""
          && pods("raffle").exists(p, p.node == "worker-1")
        c: 'curl("web", "http://10.244.11.2:8080/")[0] == ""'
      beliefs: {a: [27, 43], b: [43]}
    do:
      control: delete-pod raffle
      goal: 'pods("raffle").exists(p, p.status == "Terminating" || p.age <= seconds())'
      near:
        crashed: 'pods("raffle").exists(p, p.restarts > 0)'
      solution: [kubectl delete pod -l app=raffle]
      also:
        - [kubectl rollout restart deployment raffle]
      half:
        crashed: [kill-container raffle page]
    run:
      until: 'pods("raffle").size() == 1 && pods("raffle").all(p, p.ready && p.age <= seconds("settings"))'
      limit: 3m
      speed: 2
      values: {ip: 'pods("raffle")[0].ip'}
    after: {light: [pod/raffle]}

  - id: stale
    optional: true
    figures: [pod web raffle small calls]
    do:
      terminal: 'kubectl exec deploy/web -- curl 10.244.11.2:9000'
      prints: 'curl: \((7|28)\)'
    after: {}

  - id: apart
    optional: true
    start: new
    figures: [pod tickets page small]
    lab: {scenario: default, adds: ./apart.yaml}
    say: {light: [pod/page, pod/tickets]}
    do:
      control: terminal
      goal: 'deployment("page").replicas == 3 && deployment("tickets").replicas == 1'
      near:
        tickets: 'deployment("tickets").replicas > 1'
        none: 'deployment("tickets").replicas == 0'
      values: {count: 'deployment("tickets").replicas'}
      solution: [kubectl scale deployment page --replicas=3]
      also:
        - ["kubectl patch deployment page -p '{\"spec\":{\"replicas\":3}}'"]
      half:
        tickets: [kubectl scale deployment tickets page --replicas=3]
        none: [kubectl scale deployment tickets --replicas=0]
    run:
      until: 'pods("page").filter(p, p.ready).size() == 3'
      limit: 5m
      speed: 4
    after: {light: [pod/page, pod/tickets]}

  - id: photo
    optional: true
    figures: [pod photo requests, capacity]
    predict:
      right: c
      outcomes:
        a: 'pods("photo").exists(p, p.running) && pods("photo").size() == 2'
        b: 'pods("photo").exists(p, p.running) && pods("photo").size() == 1'
        c: 'pods("photo").size() == 1 && pods("photo")[0].node == ""'
      beliefs: {a: [12, 39], b: [39]}
    run:
      acts: [kubectl scale deployment photo --replicas=1]
      for: 10s
      speed: 1
    after: {light: [queue]}
    simplified: {}
