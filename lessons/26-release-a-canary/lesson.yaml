# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 26
minutes: 15
picture: release-a-canary
lab: {scenario: shop-v2, adds: ./shop.yaml, control_plane: 1}
figures: [gateway shop.local/ web canary]
earned: [pod, service, deployment, ingress, readiness-probe, canary, gateway, httproute]
links:
  - concepts/services-networking/gateway
  - concepts/workloads/management
controls:
  stable:
    kind: slider
    options: [2, 3, 4, 5]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]
  canary:
    kind: slider
    options: [0, 1, 2, 3]
    value: deployment("canary").replicas
    run: ["kubectl scale deployment canary --replicas={value}"]
  release:
    kind: button
    run:
      - &release >-
        kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
        "image":"shop.local/v2/web:2.1","env":[{"name":"PAY_URL","value":"http://payments"}]}]}}}}'

steps:
  - id: share
    start: new
    lab: {scenario: shop-v2, adds: ./shop-with-canary.yaml, control_plane: 1}
    controls: [stable, canary]
    do:
      speed: 4
      goal: 'failing("shop.local/") == 20 && deployment("web").replicas == 4 * deployment("canary").replicas'
      holds: 2s
      near:
        other: 'deployment("canary").ready > 0 && deployment("web").replicas != 4 * deployment("canary").replicas'
      solution: [&four kubectl scale deployment web --replicas=4, &one kubectl scale deployment canary --replicas=1]
      also:
        - [*one, wait 20s, *four]
      half:
        other: [*one, wait 20s]
    after: {light: [service/web]}

  - id: why
    do:
      terminal: kubectl logs deployment/canary
      prints: 'lookup payments: no such host'
      slips: {stable: 'kubectl logs .*\bweb\b(?!-canary)'}
    see: {right: c}
    after: {}

  - id: everyone
    start: first
    figures: ["gateway shop.local/ web | browser http://shop.local/ plain"]
    controls: [release]
    recall: {first: true, right: a, about: you-only-say-how-many/crash/predict}
    predict:
      right: c
      outcomes:
        a: 'answers("shop.local/")'
        b: 'failing("shop.local/") > 0 && failing("shop.local/") < 50'
        c: 'failing("shop.local/") == asked("shop.local/")'
    do:
      speed: 5
      goal: 'pods("web").all(p, p.ready && p.image.endsWith(":2.1")) && deployment("web").ready > 0 && failing("shop.local/") == asked("shop.local/")'
      solution: [*release]
      also:
        - [kubectl set image deployment/web web=shop.local/v2/web:2.1, "kubectl set env deployment/web PAY_URL=http://payments"]
      half:
        stopped: [kubectl scale deployment web --replicas=0]
    after: {light: [users]}

  - id: dial
    start: new
    lab: &gateway {scenario: shop-v2, adds: ./shop-with-gateway.yaml, control_plane: 1}
    say: {light: [gateway, httproute]}
    do:
      control: editor split.yaml
      line: ___
      goal: >-
        failing("shop.local/") == 10 && deployment("canary").ready > 0
        && object("HTTPRoute", "shop").spec.rules[0].backendRefs.all(b, b.name in ["web-stable", "web-canary"] && b.port == 80)
      holds: 2s
      near:
        name: '!object("HTTPRoute", "shop").spec.rules[0].backendRefs.all(b, b.name in ["web-stable", "web-canary"])'
        port: 'object("HTTPRoute", "shop").spec.rules[0].backendRefs.exists(b, b.port != 80)'
        share: 'object("HTTPRoute", "shop").spec.rules[0].backendRefs.size() > 1 && failing("shop.local/") != 10'
      solution: [kubectl apply -f route.yaml]
      also:
        - ["sed 's/weight: 1/weight: 10/; s/weight: 9/weight: 90/' route.yaml | kubectl apply -f -"]
      half:
        name: ["sed s/web-canary/canary/ route.yaml | kubectl apply -f -"]
        port: ["sed '/web-canary/,$s/80/8080/' route.yaml | kubectl apply -f -"]
        share: ["sed 's/weight: 1/weight: 10/' route.yaml | kubectl apply -f -"]

  - id: more-pods
    controls: [canary]
    do:
      speed: 3
      goal: 'failing("shop.local/") == 10 && deployment("canary").ready >= 3'
      holds: 2s
      solution: [kubectl scale deployment canary --replicas=3]
      also:
        - [kubectl scale deployment canary --replicas=4]
      half:
        two: [kubectl scale deployment canary --replicas=2]
    after: {light: [users]}

  - id: abandon
    controls: [canary]
    predict:
      right: b
      outcomes:
        a: 'answers("shop.local/")'
        b: 'failing("shop.local/") == 10'
        c: 'failing("shop.local/") == asked("shop.local/")'
    do:
      speed: 3
      goal: 'deployment("canary").exists && deployment("canary").replicas == 0 && pods("canary").size() == 0 && failing("shop.local/") == 10'
      holds: 3s
      retry: &deleted '!deployment("canary").exists'
      near:
        deleted: *deleted
      solution: [kubectl scale deployment canary --replicas=0]
      also:
        - [*one, kubectl scale deploy/canary --replicas 0]
      half:
        fewer: [*one]
        deleted: [kubectl delete deployment canary]
    after: {light: [service/web-canary]}

  - id: roll-back
    do:
      control: editor route.yaml
      line: "backendRefs"
      goal: >-
        answers("shop.local/") && object("HTTPRoute", "shop").spec.rules.all(r,
        r.backendRefs.all(b, b.name == "web-stable" || (has(b.weight) && b.weight == 0)))
      holds: 2s
      near:
        more: 'failing("shop.local/") > 10'
        fewer: 'failing("shop.local/") > 0 && failing("shop.local/") < 10'
      progress: [fewer]
      solution: [kubectl apply -f route-stable.yaml]
      also:
        - [kubectl apply -f gateway.yaml]
      half:
        more: [kubectl apply -f released.yaml]
        fewer: ["sed 's/weight: 9/weight: 99/' route.yaml | kubectl apply -f -"]
        repairs-the-canary: ["kubectl set env deployment/canary PAY_URL=http://pay", *one, wait 30s]
    after: {light: [users]}

  - id: in-short
    rule: {about: more-pods/after}

  - id: your-turn
    figures: [gateway shop.local/ web rc1 rc2]
    challenge:
      # Failed requests add up while the learner edits the route.
      speed: 1
      hints_done:
        - 'object("HTTPRoute", "shop").spec.rules.exists(r, r.backendRefs.size() > 1)'

  - id: fixed
    optional: true
    start: new
    lab: *gateway
    say: {}
    run:
      acts:
        - kubectl apply -f testers.yaml
        - kubectl set env deployment/canary PAY_URL=http://pay
        - kubectl scale deployment canary --replicas=3
      until: 'deployment("canary").ready == 3 && pods("canary").size() == 3 && deployment("canary").updated == 3'
      limit: 2m
      speed: 2
    after: {light: [service/web-canary]}

  - id: testers
    optional: true
    do: {terminal: 'curl -H "tester: yes" http://shop.local/', prints: '^Shop 2\.1'}
    after: {}

  - id: release
    optional: true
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
      progress: [some]
      solution: [kubectl apply -f released.yaml]
      also:
        - [kubectl set image deployment/web web=shop.local/v2/web:2.1, wait 1m]
      half:
        some: [kubectl apply -f route.yaml]
        errors: ["sed 's/weight: 1/weight: 0/' released.yaml | kubectl apply -f -"]
    after: {light: [users]}
    simplified: {}

  - id: finish
    optional: true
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
