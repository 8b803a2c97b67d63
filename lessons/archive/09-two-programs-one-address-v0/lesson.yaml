# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 9
minutes: 13
picture: one-address
lab: {scenario: default, adds: ./raffle.yaml}
earned: [pod, worker, deployment]
links:
  - concepts/workloads/pods
  - concepts/workloads/pods/pod-lifecycle
controls:
  crash:
    kind: button
    run: [kill-container raffle tickets]

steps:
  - id: raffle
    figures: [pod raffle]
    recall: {first: true, right: b, about: you-only-say-how-many/crash/predict}
    say: {light: [container/page, container/tickets]}

  - id: inside
    figures: [pod raffle calls]
    predict:
      right: b
      outcomes:
        a: 'curl("raffle", "http://10.244.11.3:9000/")[0] != ""'
        b: 'curl("raffle", "http://10.244.11.2:9000/")[0] != ""'
        c: 'curl("raffle", "http://10.0.0.21:9000/")[0] != ""'
      beliefs: {a: [39], c: [39]}
    do: {terminal: 'kubectl exec deploy/raffle -c page -- curl localhost:9000'}
    see: {right: c}
    after: {light: [address]}

  - id: neighbor
    figures: [pod web raffle calls]
    predict:
      right: c
      outcomes:
        a: 'curl("web", "http://localhost:9000/")[0].startsWith("raffle-")'
        b: 'curl("web", "http://localhost:9000/")[0].startsWith("web-")'
        c: 'curl("web", "http://localhost:9000/")[0] == ""'
      beliefs: {a: [39], b: [39]}
    do: {terminal: 'kubectl exec deploy/web -- curl localhost:9000'}
    after: {light: [pod/web]}

  - id: by-address
    figures: [pod web raffle calls]
    do:
      terminal: 'kubectl exec deploy/web -- curl 10.244.11.2:9000'
      prints: 'ticket number \d+'
    after: {light: [address]}

  - id: outside
    figures: [pod raffle outside]
    predict:
      right: c
      outcomes:
        a: 'curl("", "http://10.244.11.2:8080/")[0].startsWith("raffle-")'
        b: 'curl("", "http://10.244.11.2:8080/")[0].startsWith("web-")'
        c: 'curl("", "http://10.244.11.2:8080/")[0] == ""'
      beliefs: {a: [6, 44], b: [44]}
    do: {terminal: 'curl http://10.244.11.2:8080/'}
    see: {right: b}
    after: {light: [pod/raffle]}

  - id: volume
    start: new
    figures: [pod raffle volumes]
    say: {light: [volumes]}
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
    see: {right: a}
    after: {light: [address, container/tickets]}

  - id: settings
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
    figures: [pod web raffle small calls]
    do:
      terminal: 'kubectl exec deploy/web -- curl 10.244.11.2:9000'
      prints: 'curl: \((7|28)\)'
    after: {}

  - id: three
    figures: [pod raffle small]
    predict:
      right: c
      outcomes:
        a: 'pods("raffle").filter(p, p.ready).size() == 1'
        b: 'false'
        c: 'pods("raffle").filter(p, p.ready).size() == 3'
      beliefs: {a: [40], b: [40]}
    run:
      acts: [kubectl scale deployment raffle --replicas=3]
      until: 'pods("raffle").filter(p, p.ready).size() == 3'
      limit: 5m
      speed: 4
      values:
        first: 'pods("raffle")[0].ip'
        second: 'pods("raffle")[1].ip'
        third: 'pods("raffle")[2].ip'
    see: {right: c}
    after: {light: [container/tickets]}

  - id: winners
    figures: [pod raffle small]
    do:
      terminal: kubectl exec deploy/raffle -c page -- sh -c 'curl {three.first}:9000; curl {three.second}:9000; curl {three.third}:9000'
    after: {light: [container/tickets]}

  - id: told
    figures: [pod raffle small]
    debrief: [inside, crash, three]
    rule: {about: crash/after}

  - id: apart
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
