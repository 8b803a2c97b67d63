# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 26
minutes: 15
picture: release-a-canary
lab: {scenario: shop-v2, adds: ./shop.yaml, control_plane: 1}
figures: [gateway shop.local/ web canary]
earned: [pod, service, deployment, ingress, readiness-probe, canary, gateway, httproute]
links:
  - concepts/services-networking/gateway
  - concepts/workloads/management

steps:
  - id: rollout
    figures: ["gateway shop.local/ web | browser http://shop.local/ plain"]
    recall: {first: true, right: a, about: you-only-say-how-many/typo/after}
    say: {light: [deployment/web]}
    predict:
      right: c
      outcomes:
        a: 'answers("shop.local/")'
        b: 'failing("shop.local/") > 0 && failing("shop.local/") < 50'
        c: 'failing("shop.local/") == asked("shop.local/")'
    run:
      acts:
        - >-
          kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
          "image":"shop.local/v2/web:2.1","env":[{"name":"PAY_URL","value":"http://payments"}]}]}}}}'
      for: 60s
      speed: 5
    after: {light: [users]}

  - id: one-pod
    start: first
    say: {light: [deployment/canary]}
    predict:
      right: b
      outcomes:
        a: 'failing("shop.local/") < 15'
        b: 'failing("shop.local/") >= 15 && failing("shop.local/") < 40'
        c: 'failing("shop.local/") >= 40 && failing("shop.local/") < 70'
        d: 'failing("shop.local/") >= 70'
    do:
      control: editor canary.yaml
      line: "labels: {app: web, track: canary}"
      speed: 2
      goal: 'deployment("canary").replicas == 1 && failing("shop.local/") == 25'
      holds: 2s
      near:
        changed: 'deployment("canary").ready > 0 && (deployment("canary").replicas > 1 || answers("shop.local/")) && pods("canary")[0].age > 20'
      solution: [kubectl apply -f canary.yaml]
      also:
        - [kubectl create -f canary.yaml]
      half:
        changed: ["sed 's/replicas: 1/replicas: 2/' canary.yaml | kubectl apply -f -", wait 30s]
    after: {light: [service/web]}

  - id: gateway
    say: {light: [ingress]}
    do:
      control: editor gateway.yaml
      line: "kind: HTTPRoute"
      goal: >-
        service("web-stable").endpoints == 3 && service("web-canary").endpoints == 1
        && object("HTTPRoute", "shop").spec.rules.all(r, r.backendRefs.all(b, b.name == "web-stable" && b.port == 80))
        && object("HTTPRoute", "shop").spec.hostnames == ["shop.local"]
        && object("HTTPRoute", "shop").spec.parentRefs[0].name == "public"
        && object("Gateway", "public").spec.gatewayClassName == "nginx"
        && object("Gateway", "public").spec.listeners[0].port == 80
      near:
        changed: 'object("HTTPRoute", "shop").spec.hostnames != ["shop.local"] || object("Gateway", "public").spec.gatewayClassName != "nginx"'
      solution: [kubectl apply -f gateway.yaml]
      also:
        - [kubectl create -f gateway.yaml]
      half:
        changed: ["sed s/shop.local/shop.test/ gateway.yaml | kubectl apply -f -"]
    run:
      acts: [kubectl delete ingress shop --ignore-not-found]
      for: 4s
      speed: 1
    after: {light: [gateway, httproute]}

  - id: weights
    say: {light: [service/web-stable, service/web-canary]}
    do:
      control: editor split.yaml
      line: ___
      goal: >-
        failing("shop.local/") == 10 && service("web-canary").endpoints > 0
        && object("HTTPRoute", "shop").spec.rules[0].backendRefs.exists(b, b.name == "web-canary")
      holds: 2s
      near:
        more: 'failing("shop.local/") > 10'
        fewer: 'failing("shop.local/") < 10 && size(object("HTTPRoute", "shop").spec.rules[0].backendRefs) > 1'
      solution: [kubectl apply -f route.yaml]
      also:
        - ["sed 's/___/10/; s/weight: 9/weight: 90/' split.yaml | kubectl apply -f -"]
      half:
        more: ["sed s/___/10/ split.yaml | kubectl apply -f -"]
        fewer: [kubectl apply -f route-stable.yaml]
    after: {light: [users]}

  - id: more-pods
    predict:
      right: a
      outcomes:
        a: 'failing("shop.local/") <= 10'
        b: 'failing("shop.local/") > 10 && failing("shop.local/") < 40'
        c: 'failing("shop.local/") >= 40'
    run:
      acts: [kubectl scale deployment canary --replicas=3]
      until: 'deployment("canary").ready == 3'
      limit: 2m
      speed: 2
    after: {light: [deployment/canary]}

  - id: no-pods
    predict:
      right: b
      outcomes:
        a: 'answers("shop.local/")'
        b: 'failing("shop.local/") == 10'
        c: 'failing("shop.local/") == asked("shop.local/")'
    run:
      acts: [kubectl scale deployment canary --replicas=0]
      for: 10s
      speed: 2
    after: {light: [service/web-canary]}

  - id: roll-back
    do:
      control: editor route.yaml
      line: "backendRefs"
      goal: 'answers("shop.local/")'
      holds: 2s
      near:
        more: 'failing("shop.local/") > 10'
      solution: [kubectl apply -f route-stable.yaml]
      also:
        - [kubectl apply -f gateway.yaml]
      half:
        more: [kubectl apply -f released.yaml]
    after: {light: [users]}

  - id: fix
    say: {}
    run:
      acts:
        - kubectl apply -f testers.yaml
        - kubectl set env deployment/canary PAY_URL=http://pay
        - kubectl scale deployment canary --replicas=3
      until: 'deployment("canary").ready == 3'
      limit: 2m
      speed: 2
    after: {light: [service/web-canary]}

  - id: testers
    do: {terminal: 'curl -H "tester: yes" http://shop.local/', prints: '^Shop 2\.1'}
    see: {right: b}
    after: {}

  - id: told
    debrief: [rollout, one-pod, more-pods, no-pods]
    rule: {about: weights/after}

  - id: release
    do:
      control: editor testers.yaml
      line: "backendRefs"
      goal: >-
        answers("shop.local/") && (pods("web").all(p, p.image.endsWith(":2.1"))
        || object("HTTPRoute", "shop").spec.rules.all(r, r.backendRefs.all(b, b.name == "web-canary" || (has(b.weight) && b.weight == 0)))
        && object("HTTPRoute", "shop").spec.rules[0].backendRefs.exists(b, !has(b.weight) || b.weight > 0))
      holds: 2s
      near:
        some: 'answers("shop.local/") && object("HTTPRoute", "shop").spec.rules[0].backendRefs.filter(b, !has(b.weight) || b.weight > 0).size() > 1'
        errors: 'failing("shop.local/") > 0'
      solution: [kubectl apply -f released.yaml]
      also:
        - [kubectl set image deployment/web web=shop.local/v2/web:2.1, wait 1m]
      half:
        some: [kubectl apply -f route.yaml]
        errors: ["sed 's/weight: 1/weight: 0/' released.yaml | kubectl apply -f -"]
    after: {light: [users]}
    simplified: {}

  - id: finish
    figures: ["browser http://shop.local/ plain | gateway shop.local/ web canary"]
    do:
      control: browser
      goal: 'request("http://shop.local/orders").body.contains("#")'
      solution: [curl -d item=socks shop.local/orders]
      also:
        - ["curl -d 'item=cap&name=Mina' http://shop.local/orders"]
      half:
        looked: [curl http://shop.local/orders]
    after: {light: [browser]}
