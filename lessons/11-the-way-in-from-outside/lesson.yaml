# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 11
minutes: 12
picture: way-in
lab: {scenario: default, adds: ./page.yaml}
shows: [users, ingress, services]
earned: [pod, service, deployment, ingress]
links:
  - concepts/services-networking/ingress
  - concepts/configuration/secret
  - concepts/services-networking/ingress-controllers

steps:
  - id: home
    say: {light: [users, ingress]}
    recall: {right: b}

  - id: rule
    view: apps
    rows: [web, page]
    columns: [sources, services]
    predict:
      right: b
      outcomes:
        a: 'curl("", "-H Connection:close http://shop.local/raffle/[1-8]").all(n, n.startsWith("web-"))'
        b: 'curl("", "-H Connection:close http://shop.local/raffle/[1-8]").all(n, n.startsWith("page-"))'
        c: >-
          curl("", "-H Connection:close http://shop.local/raffle/[1-8]").exists(n, n.startsWith("web-"))
          && curl("", "-H Connection:close http://shop.local/raffle/[1-8]").exists(n, n.startsWith("page-"))
    do:
      control: editor raffle.yaml
      goal: 'curl("", "-H Connection:close http://shop.local/raffle/[1-8]").all(n, n.startsWith("page-"))'
      holds: 1s
      near:
        port: 'ingress("raffle").exists && curl("", "http://shop.local/raffle") == [""]'
      solution: [kubectl apply -f raffle.yaml]
      also:
        - [kubectl create ingress prize --class=nginx "--rule=shop.local/raffle*=page:80"]
      half:
        port: [kubectl create ingress raffle --class=nginx "--rule=shop.local/raffle*=page:8080"]
    after: {light: [ingress, service/page]}

  - id: ask
    view: apps
    rows: [web, page]
    columns: [sources, services]
    do: {terminal: 'curl http://shop.local/sale'}
    see: {right: c}
    after: {light: [ingress]}

  - id: door
    say: {light: [ingress]}
    predict:
      right: c
      outcomes:
        a: 'answers("web") && answers("cart")'
        b: 'answers("web") && curl("", "http://shop.local/raffle") == [""]'
        c: '!answers("web") && !answers("cart") && ingress("shop").exists'
      beliefs: {a: [51]}
    run:
      acts: [kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0]
      for: 20s
      speed: 2
    after: {light: [ingress]}

  - id: names
    start: door
    view: apps
    rows: [web, cart]
    columns: [sources, services]
    predict:
      right: b
      outcomes:
        a: 'curl("", "http://shop.local/cart")[0].startsWith("cart-")'
        b: 'curl("", "http://shop.local/cart") == [""] && pods("cart").all(p, p.ready)'
        c: 'curl("", "http://shop.local/cart")[0].startsWith("web-")'
      beliefs: {a: [52]}
    run:
      acts: [kubectl delete service cart]
      for: 10s
      speed: 1
    after: {light: [pod/cart]}

  - id: told
    debrief: [rule, door, names]
    rule: {}

  - id: own
    start: door
    view: apps
    rows: [web, page]
    columns: [sources, services]
    do:
      control: editor own.yaml
      goal: 'curl("", "http://raffle.local/")[0].startsWith("page-")'
      near:
        path: 'ingress("own").exists && !("raffle.local/" in ingress("own").paths)'
        port: '"raffle.local/" in ingress("own").paths && curl("", "http://raffle.local/") == [""]'
      solution: [kubectl apply -f own-right.yaml]
      also:
        - [kubectl create ingress prize --class=nginx "--rule=raffle.local/*=page:80"]
      half:
        path: [kubectl apply -f own.yaml]
        port: [kubectl create ingress own --class=nginx "--rule=raffle.local/*=page:8080"]
    after: {light: [ingress, service/page]}

  - id: lock
    start: door
    predict:
      right: b
      outcomes:
        a: 'curl("", "https://raffle.local/")[0].startsWith("page-")'
        b: >-
          curl("", "https://raffle.local/") == [""]
          && curl("", "--insecure https://raffle.local/")[0].startsWith("page-")
        c: 'curl("", "--insecure https://raffle.local/") == [""]'
    run:
      acts: ['kubectl create ingress lock --class=nginx "--rule=raffle.local/*=page:80,tls=raffle-cert"']
      for: 5s
      speed: 1
    after: {light: [ingress]}

  - id: warned
    do: {terminal: 'curl https://raffle.local/'}
    see: {right: a}
    after: {light: [ingress]}

  - id: inside
    start: door
    predict:
      right: a
      outcomes:
        a: 'curl("web", "http://cart/")[0].startsWith("cart-")'
        b: 'curl("web", "http://cart/") == [""]'
      beliefs: {b: [53]}
    run:
      acts: [kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0]
      for: 20s
      speed: 2
    after: {light: [service/cart]}
    simplified: {}
