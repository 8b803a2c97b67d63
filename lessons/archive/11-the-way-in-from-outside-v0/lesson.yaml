# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 11
minutes: 14
picture: way-in
lab: {scenario: default, adds: ./page.yaml}
earned: [pod, service, deployment, ingress]
links:
  - concepts/services-networking/ingress
  - concepts/configuration/secret
  - concepts/services-networking/ingress-controllers

steps:
  - id: home
    figures: ["ingress http://shop.local/cart plain web cart pay page"]
    recall: {first: true, right: b, about: one-name-for-many/replaced/predict}
    say: {light: [ingress]}

  - id: rule
    figures: ["ingress http://shop.local/raffle plain web cart pay page"]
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
      line: "path: "
      goal: 'curl("", "-H Connection:close http://shop.local/raffle/[1-8]").all(n, n.startsWith("page-"))'
      holds: 2s
      near:
        port: 'ingress("raffle").exists && curl("", "http://shop.local/raffle") == [""]'
      solution: [kubectl apply -f raffle.yaml]
      also:
        - [kubectl create ingress prize --class=nginx "--rule=shop.local/raffle*=page:80"]
      half:
        port: [kubectl create ingress raffle --class=nginx "--rule=shop.local/raffle*=page:8080"]
    after: {light: [service/page]}

  - id: ask
    figures: ["ingress http://shop.local/sale later plain web cart pay page"]
    do: {terminal: 'curl http://shop.local/sale'}
    see: {right: c}
    after: {light: [service/web]}

  - id: nginx
    figures: ["ingress nginx"]
    say: {light: [controller]}
    after: {light: [nginx]}

  - id: door
    figures: ["ingress http://shop.local/ web cart pay page"]
    say: {light: [controller]}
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
    after: {}

  - id: names
    start: door
    figures: ["ingress http://shop.local/cart web cart pay page"]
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
    after: {light: [service/cart]}

  - id: told
    start: door
    figures: ["ingress http://shop.local/raffle web cart pay page"]
    debrief: [rule, door, names]
    rule: {about: told/rule}

  - id: own
    figures: ["ingress http://raffle.local/ ports plain web cart pay page"]
    do:
      control: editor own.yaml
      line: "path: "
      goal: 'curl("", "http://raffle.local/")[0].startsWith("page-")'
      holds: 2s
      near:
        path: 'ingress("own").exists && !("raffle.local/" in ingress("own").paths)'
        port: '"raffle.local/" in ingress("own").paths && curl("", "http://raffle.local/") == [""]'
      solution: [kubectl apply -f own-right.yaml]
      also:
        - [kubectl create ingress prize --class=nginx "--rule=raffle.local/*=page:80"]
      half:
        path: [kubectl apply -f own.yaml]
        port: [kubectl create ingress own --class=nginx "--rule=raffle.local/*=page:8080"]
    after: {light: [service/page]}

  - id: lock
    figures: ["ingress https://raffle.local/ later page"]
    say: {}
    predict:
      right: b
      outcomes:
        a: 'curl("", "https://raffle.local/")[0].startsWith("page-")'
        b: >-
          curl("", "https://raffle.local/") == [""]
          && curl("", "--insecure https://raffle.local/")[0].startsWith("page-")
        c: 'curl("", "--insecure https://raffle.local/") == [""]'
    do:
      control: editor secure.yaml
      line: "tls:"
      # Once HTTPS is on, the controller redirects plain HTTP to it.
      goal: >-
        curl("", "http://raffle.local/") == [""]
        && curl("", "--insecure https://raffle.local/")[0].startsWith("page-")
      near:
        changed: 'ingress("own").exists && curl("", "--insecure https://raffle.local/") == [""]'
      solution: [kubectl apply -f secure.yaml]
      also:
        - [kubectl apply -f own-right.yaml, "kubectl patch ingress own -p '{\"spec\":{\"tls\":[{\"hosts\":[\"raffle.local\"],\"secretName\":\"raffle-cert\"}]}}'"]
      half:
        changed: [kubectl apply -f own.yaml]
    run: {for: 2s, speed: 1}
    after: {light: [browser]}

  - id: warned
    figures: ["ingress https://raffle.local/ page"]
    do:
      terminal: 'curl https://raffle.local/'
      prints: 'self-signed certificate'
    see: {right: a}
    after: {light: [browser]}

  - id: authority
    figures: ["ingress https://raffle.local/ page tls=raffle"]
    run:
      # The lab's browser trusts certificates from this issuer.
      acts:
        - openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=ClusterLab CA" -keyout ca.key -out ca.crt
        - openssl req -newkey rsa:2048 -nodes -subj /CN=raffle.local -keyout raffle.key -out raffle.csr
        - openssl x509 -req -in raffle.csr -CA ca.crt -CAkey ca.key -out raffle.crt
      for: 3s
      speed: 1
    after: {light: [files]}

  - id: secret
    figures: ["ingress https://raffle.local/ page tls=raffle"]
    say: {light: [secret]}
    do:
      control: terminal
      draft: kubectl create secret tls raffle-cert --cert=raffle.crt --key=raffle.key
      goal: 'curl("", "https://raffle.local/")[0].startsWith("page-")'
      holds: 2s
      slips:
        rejected: 'kubectl create secret .*'
      solution:
        - kubectl create secret tls raffle-cert --cert=raffle.crt --key=raffle.key
      also:
        - [kubectl create secret generic raffle-cert --from-file=tls.crt=raffle.crt --from-file=tls.key=raffle.key]
      half:
        rejected: [kubectl create secret tls raffle-cert --cert=raffle.key --key=raffle.crt]
    after: {light: [browser]}

  - id: inside
    start: door
    figures: ["ingress http://shop.local/cart cart from=web"]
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
    after: {light: [pod/web]}
    simplified: {}
