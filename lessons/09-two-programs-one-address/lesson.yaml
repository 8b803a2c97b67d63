# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 9
minutes: 15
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
  port:
    kind: button
    each: '["localhost:9000", "page:8080", "localhost:8080"]'
    run: ["kubectl exec deploy/raffle -c tickets -- curl {item}"]
  address:
    kind: button
    each: '["localhost", "raffle", "10.244.11.2"]'
    run: ["kubectl exec deploy/web -- curl {item}:9000"]
  read:
    kind: button
    each: '["page", "tickets"]'
    run: ["kubectl exec deploy/raffle -c {item} -- cat /shared/prize.txt"]
  crash:
    kind: button
    run: [kill-container raffle tickets]
  replicas:
    kind: slider
    options: [1, 2, 3]
    value: deployment("raffle").replicas
    run: ["kubectl scale deployment raffle --replicas={value}"]
  ticket:
    kind: tap
    each: pods("raffle").filter(p, p.ready && p.status == "Running").map(p, p.name)
    run: ["kubectl exec {item} -c page -- curl -s localhost:9000"]
  tickets:
    kind: choice
    value: 'deployment("raffle").images.exists(i, i.contains("tickets")) ? "together" : "apart"'
    runs:
      together:
        - >-
          kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"tickets","image":"ghcr.io/shop/tickets:1.0"}]}}}}'
        - kubectl delete deployment tickets
      apart:
        - >-
          kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"tickets","$patch":"delete"}]}}}}'
        - kubectl create deployment tickets --image=ghcr.io/shop/tickets:1.0
  prize:
    kind: choice
    value: 'deployment("raffle").images.exists(i, i.contains("prize")) ? "together" : "apart"'
    runs:
      together:
        - >-
          kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"prize","image":"ghcr.io/shop/prize:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}]}}}}'
        - kubectl delete deployment prize
      apart:
        - >-
          kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"prize","$patch":"delete"}]}}}}'
        - kubectl create deployment prize --image=ghcr.io/shop/prize:1.0
  callee:
    kind: choice
    value: >-
      [object("ConfigMap", "tickets").data.page].map(a, a != "" && pods("raffle").exists(p, p.ip == a) ? "ip" : a)[0]
    runs:
      localhost:
        - >-
          kubectl patch configmap tickets -p '{"data":{"page":"localhost"}}'
      page:
        - >-
          kubectl patch configmap tickets -p '{"data":{"page":"page"}}'
      ip:
        - kubectl rollout status deployment raffle --timeout=60s
        - IP=$(kubectl get pods -l app=raffle -o 'jsonpath={.items[0].status.podIP}')
        - 'kubectl patch configmap tickets -p "{\"data\":{\"page\":\"$IP\"}}"'

steps:
  - id: move
    figures: [pod web raffle calls]
    controls: [call, home]
    do:
      speed: 4
      # The next number is 1 until the learner has taken a ticket.
      goal: >-
        request("http://localhost:9000/", "web").code == 200
        && !request("http://localhost:9000/", "web").body.contains("number 1,")
      near:
        moving: 'pods("web").size() > 1'
        moved: 'request("http://localhost:9000/", "web").code == 200'
      slips:
        refused: 'kubectl exec deploy/web .*localhost:9000'
      progress: [moving, moved, refused]
      solution: [*remove, *add, wait 1m, *call]
      also:
        - [*add, wait 1m, *call]
      half:
        refused: [*call]
        moving: [*add]
        moved: [*add, wait 1m]
    after: {light: [address]}

  - id: raffle
    start: first
    figures: [pod raffle]
    recall: {first: true, right: b, about: you-only-say-how-many/crash/predict}

  - id: inside
    figures: [pod raffle calls]
    controls: [port]
    do:
      terminal: 'kubectl exec deploy/raffle -c tickets -- curl localhost:8080'
      prints: 'Welcome to the raffle'
      slips:
        itself: 'kubectl exec .*raffle.*curl .*localhost:9000'
        by-name: 'kubectl exec .*curl .*page(:\d+)?/?\s*$'
    after: {light: [address]}

  - id: by-address
    figures: [pod web raffle calls]
    controls: [address]
    do:
      terminal: 'kubectl exec deploy/web -- curl 10.244.11.2:9000'
      # Only the web pod has an address on this node.
      prints: 'ticket number \d+, for 10\.244\.12\.\d+'
      slips:
        by-name: 'kubectl exec .*curl .*(tickets|raffle)(:\d+)?/?\s*$'
        local: 'kubectl exec deploy/web .*curl .*localhost'
        own-address: 'kubectl exec .*curl .*10\.244\.12\.'
        same-pod: 'kubectl exec .*raffle.* -- curl '
    after: {light: [address]}

  - id: volume
    start: new
    figures: [pod raffle volumes]
    controls: [read]
    do:
      terminal: 'kubectl exec deploy/raffle -c tickets -- cat /shared/prize.txt'
      prints: 'wins a bicycle'
      slips:
        page: 'kubectl exec (?!.*tickets).*raffle.* -- cat /shared/prize\.txt\s*$'
        relative: 'kubectl exec .* -- cat (shared/)?prize\.txt\s*$'
    after: {light: [volumes]}

  - id: mount
    figures: [pod raffle volumes]
    do:
      control: editor deployment.yaml
      line: "# page:"
      speed: 4
      goal: >-
        pods("raffle").size() == 1 && deployment("raffle").ready == 1
        && file("raffle", "/prizes/prize.txt", "page").contains("bicycle")
      near:
        moved: >-
          !object("Deployment", "raffle").spec.template.spec.containers.exists(c,
          c.name == "tickets" && has(c.volumeMounts) && c.volumeMounts.exists(m, m.mountPath == "/shared"))
        path: >-
          object("Deployment", "raffle").spec.template.spec.containers.exists(c,
          c.name == "page" && has(c.volumeMounts) && !c.volumeMounts.exists(m, m.mountPath in ["/prizes", "/prizes/"]))
      values:
        path: >-
          object("Deployment", "raffle").spec.template.spec.containers
          .filter(c, c.name == "page" && has(c.volumeMounts)).map(c, c.volumeMounts[0].mountPath)
      solution: [kubectl apply -f deployment-right.yaml]
      also:
        - - >-
            kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[
            {"name":"page","volumeMounts":[{"name":"shared","mountPath":"/prizes/"}]}]}}}}'
      half:
        moved:
          - >-
            kubectl patch deployment raffle --type=json
            -p '[{"op":"replace","path":"/spec/template/spec/containers/1/volumeMounts/0/mountPath","value":"/prizes"}]'
        path:
          - >-
            kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[
            {"name":"page","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}]}}}}'
    after: {light: [volumes]}

  - id: crash
    controls: [crash]
    figures: [pod raffle uptime]
    predict:
      right: c
      outcomes:
        a: &replaced 'pods("raffle").exists(p, p.age <= seconds("mount"))'
        b: 'pods("raffle").exists(p, p.age > seconds("mount") && p.restarts == 2)'
        c: 'pods("raffle").exists(p, p.age > seconds("mount") && p.restarts == 1)'
      beliefs: {a: [41], b: [39]}
    do:
      # At normal speed, the container is back before the learner has seen it stop.
      speed: 0.3
      goal: 'pods("raffle").exists(p, p.restarts > 0)'
      near:
        deleted: *replaced
      solution: [kill-container raffle tickets]
      also:
        - [kill-container raffle page]
      half:
        deleted: [kubectl delete pod -l app=raffle]
    run: {for: 10s, speed: 2}
    after: {light: [address, container/tickets]}

  - id: copies
    figures: [pod raffle small raffle-tickets]
    controls: [replicas, ticket]
    predict:
      right: c
      outcomes:
        a: 'pods("raffle").filter(p, p.ready).size() == 1'
        b: 'false'
        c: 'pods("raffle").filter(p, p.ready).size() == 3'
      beliefs: {a: [40], b: [40]}
    do:
      speed: 4
      goal: >-
        deployment("raffle").replicas == 3
        && pods("raffle").filter(p, log(p.name, "tickets").contains("ticket 3")).size() == 3
      near:
        other: 'deployment("raffle").replicas == 0 || deployment("raffle").replicas > 3'
        second: 'pods("raffle").filter(p, log(p.name, "tickets").contains("ticket 3")).size() == 2'
        alone: 'deployment("raffle").replicas == 1 && pods("raffle").exists(p, log(p.name, "tickets").contains("ticket 3"))'
        first: 'pods("raffle").exists(p, log(p.name, "tickets").contains("ticket 3"))'
        scaled: 'deployment("raffle").ready == 3'
      progress: [second, alone, first, scaled]
      values: {count: 'deployment("raffle").replicas'}
      solution:
        - &three kubectl scale deployment raffle --replicas=3
        - wait 40s
        - &hand-out >-
          for pod in $(kubectl get pods -l app=raffle -o name);
          do kubectl exec $pod -c page -- curl -s "localhost:9000/?n=[1-3]"; done
      also:
        - [*hand-out, *three, wait 40s, *hand-out]
      half:
        other: [kubectl scale deployment raffle --replicas=4]
        second: [kubectl scale deployment raffle --replicas=2, wait 40s, *hand-out]
        alone: [*hand-out]
        first: [*hand-out, *three]
        scaled: [*three, wait 40s]
    after: {light: [container/tickets]}

  - id: told
    figures: [pod raffle small raffle-tickets]
    rule: {about: crash/after}

  - id: your-turn
    figures: [pod raffle tickets prize volumes raffle-tickets]
    controls: [tickets, prize, callee]
    explanations: always
    challenge:
      speed: 4
      hints_done:
        - 'deployment("tickets").exists && !deployment("prize").exists'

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
      goal: >-
        deployment("raffle").replicas == 1
        && pods("raffle").exists(p, p.status == "Terminating" || p.age <= seconds())
      near:
        owner: '!deployment("raffle").exists || deployment("raffle").replicas != 1'
        crashed: 'pods("raffle").exists(p, p.restarts > 0)'
      solution: [kubectl delete pod -l app=raffle]
      also:
        - [kubectl rollout restart deployment raffle]
      half:
        owner: [kubectl delete deployment raffle]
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
      prints: 'terminated with exit code 28'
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
    figures: [pod photo requests, stage workers alone requests queue photo]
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
