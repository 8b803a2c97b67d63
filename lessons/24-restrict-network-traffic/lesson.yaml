# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 24
minutes: 15
picture: restrict-network-traffic
lab: {scenario: shop-v2, adds: ./shop.yaml, control_plane: 1}
earned: [pod, service, deployment, ingress, namespace, dns, networkpolicy, ingress-traffic, egress]
links:
  - concepts/overview/working-with-objects/namespaces
  - concepts/services-networking/network-policies
controls:
  allow:
    kind: switch
    each: '["cart", "db", "web"]'
    value: '["cart", "db", "web"].map(app, object("NetworkPolicy", "allow-" + app).exists)'
    runs:
      on: ["sed s/CALLER/{item}/ allow.yaml | kubectl apply -f -"]
      off: ["kubectl delete networkpolicy allow-{item}"]
  call:
    kind: button
    run: ["kubectl exec -n test tester -- curl -sS -m 2 http://pay.default"]

steps:
  - id: lock-out
    start: new
    lab: {scenario: shop-v2, adds: ./shop-with-policy.yaml, control_plane: 1}
    figures: ["policies web from=test/tester to=pay | browser http://shop.local/ plain"]
    controls: [allow, call]
    do:
      goal: >-
        !["cart", "db"].exists(app, object("NetworkPolicy", "allow-" + app).exists)
        && answers("web") && request("http://pay.default", "test/tester").code == 0
      holds: 2s
      near:
        down: 'failing("web") > 0'
        extra: '["cart", "db"].exists(app, object("NetworkPolicy", "allow-" + app).exists)'
      progress: [extra]
      solution: [&web "sed s/CALLER/web/ allow.yaml | kubectl apply -f -"]
      also:
        - [&cart "sed s/CALLER/cart/ allow.yaml | kubectl apply -f -", *web, kubectl delete networkpolicy allow-cart]
      half:
        down: [*cart]
        extra: [*web, *cart]
    after: {light: [policies]}

  - id: namespaces
    start: first
    figures: [policies web from=test/tester]
    recall: {first: true, right: b, about: one-name-for-many/replaced/predict}
    do: {terminal: kubectl get pods -n test, prints: '^(test +)?tester +1/1|^pod/tester$'}

  - id: close
    figures: ["policies web from=test/tester to=pay | browser http://shop.local/ plain"]
    predict:
      right: b
      outcomes:
        a: 'answers("web") && request("http://pay.default", "test/tester").code == 0'
        b: '!answers("web") && request("http://pay.default", "test/tester").code == 0'
        c: 'request("http://pay.default", "test/tester").code == 200'
    do:
      control: editor close-pay.yaml
      line: "ingress: []"
      goal: 'failing("web") > 0 && request("http://pay.default", "test/tester").code == 0'
      near:
        changed: 'object("NetworkPolicy", "close-pay").exists && answers("web")'
      holds: 2s
      solution: [kubectl apply -f close-pay.yaml]
      also:
        - [kubectl create -f close-pay.yaml]
      half:
        changed: ["sed 's/app: pay/app: payments/' close-pay.yaml | kubectl apply -f -"]

  - id: let-in
    figures: ["policies web from=test/tester to=pay | browser http://shop.local/ plain"]
    predict:
      right: a
      outcomes:
        a: 'answers("web")'
        b: '!answers("web") && object("NetworkPolicy", "web-to-pay").exists'
        c: '!answers("web") && !object("NetworkPolicy", "web-to-pay").exists'
    do:
      control: editor pay-in.yaml
      line: ___
      goal: >-
        answers("web") && request("http://pay.default", "test/tester").code == 0 && request("http://pay", "cart").code == 0
        && object("NetworkPolicy", "web-to-pay").spec.ingress.all(r,
        has(r.ports) && r.ports.all(p, has(p.port) && !has(p.endPort)) && r.ports.size() == 1)
      holds: 2s
      near:
        target: 'object("NetworkPolicy", "web-to-pay").spec.podSelector.matchLabels != {"app": "pay"}'
        port: >-
          failing("web") > 0
          && object("NetworkPolicy", "web-to-pay").spec.ingress.exists(r, has(r.ports) && r.ports.all(p, p.port != 8080))
        label: 'object("NetworkPolicy", "web-to-pay").exists && failing("web") > 0'
        open: 'answers("web") && (request("http://pay", "cart").code == 200 || request("http://pay.default", "test/tester").code == 200)'
        every-port: >-
          answers("web") && object("NetworkPolicy", "web-to-pay").spec.ingress.exists(r,
          !has(r.ports) || r.ports.size() != 1 || r.ports.exists(p, !has(p.port) || has(p.endPort)))
      solution: [kubectl apply -f pay-in-right.yaml]
      also:
        - [kubectl apply -f web-to-pay-right.yaml, kubectl apply -f pay-in-right.yaml]
      half:
        port: ["sed s/8080/80/ pay-in-right.yaml | kubectl apply -f -"]
        target: ["sed 's/app: pay/app: web/' pay-in-right.yaml | kubectl apply -f -"]
        label: ["sed s/___/pay/ pay-in.yaml | kubectl apply -f -"]
        open: ["sed 's/  ports:/- ports:/' pay-in-right.yaml | kubectl apply -f -"]
        both-ports: ["sed 's/- port: 8080/- port: 8080\\n    - port: 80/' pay-in-right.yaml | kubectl apply -f -"]
        every-port: [kubectl apply -f web-to-pay-right.yaml]
    after: {light: [policies]}

  - id: dash
    figures: ["policies web from=test/tester to=pay | browser http://shop.local/ plain"]
    do:
      control: editor audit.yaml
      line: ___
      goal: >-
        object("NetworkPolicy", "audit").spec.ingress.map(r, r.from) == [[
        {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "test"}}},
        {"podSelector": {"matchLabels": {"app": "auditor"}}}]]
        && request("http://pay.default", "test/tester").code == 200
      holds: 2s
      near:
        namespace: >-
          object("NetworkPolicy", "audit").spec.ingress[0].from[0].namespaceSelector.matchLabels != {"kubernetes.io/metadata.name": "test"}
        blocked: 'object("NetworkPolicy", "audit").exists && request("http://pay.default", "test/tester").code == 0'
        other-way: >-
          request("http://pay.default", "test/tester").code == 200 && !object("NetworkPolicy", "audit").spec.ingress.all(r,
          has(r.from) && r.from.size() == 2 && r.from[1] == {"podSelector": {"matchLabels": {"app": "auditor"}}})
      progress: [blocked]
      solution: [kubectl apply -f audit-right.yaml]
      also:
        - [&strict "sed s/___/test/ audit.yaml | kubectl apply -f -", kubectl apply -f audit-right.yaml]
      half:
        namespace: ["sed s/___/default/ audit.yaml | kubectl apply -f -"]
        blocked: [*strict]
        other-way: ["sed s/auditor/tester/ audit-right.yaml | kubectl apply -f -"]
    after: {light: [policies]}

  - id: outgoing
    start: dash
    figures: ["policies web | browser http://shop.local/ plain"]
    predict:
      right: c
      decided: why
      outcomes:
        a: 'answers("web")'
        b: '!answers("web") && request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 0'
        c: '!answers("web") && request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 200'
    do:
      control: editor web-out.yaml
      line: "egress:"
      goal: >-
        object("NetworkPolicy", "web-out").exists && failing("web") > 0
        && request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 200
      holds: 2s
      near:
        changed: >-
          object("NetworkPolicy", "web-out").exists
          && (answers("web") || request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 0)
      solution: [kubectl apply -f web-out.yaml]
      also:
        - [kubectl create -f web-out.yaml]
      half:
        changed: ["sed 's/app: pay/app: payments/' web-out.yaml | kubectl apply -f -"]

  - id: why
    figures: ["policies web dns later | browser http://shop.local/ plain"]
    do: {terminal: kubectl logs deploy/web, prints: 'lookup \w+: i/o timeout'}
    see: {right: a}
    after: {light: [dns]}

  - id: dns
    figures: ["policies web dns | browser http://shop.local/ plain"]
    do:
      control: editor dns.yaml
      line: policyTypes
      goal: >-
        answers("web") && object("NetworkPolicy", "web-out").exists
        && objects("NetworkPolicy").all(n, n.metadata.name == "web-out" || !has(n.spec.egress)
        || n.spec.egress.all(r, has(r.ports) && r.ports.all(p, has(p.port) && p.port == 53)))
      holds: 2s
      near:
        local: >-
          object("NetworkPolicy", "web-to-dns").spec.egress.all(r, r.to.all(peer, has(peer.podSelector) && !has(peer.namespaceSelector)))
          && request("http://pay", "web").code == 0
        namespace: 'object("NetworkPolicy", "web-to-dns").exists && request("http://pay", "web").code == 0'
        wide: >-
          answers("web") && object("NetworkPolicy", "web-to-dns").spec.egress.exists(r,
          !has(r.ports) || r.ports.exists(p, !has(p.port) || p.port != 53))
        removed: '!object("NetworkPolicy", "web-out").exists'
      solution: [kubectl apply -f web-to-dns-right.yaml]
      also:
        - ["kubectl patch networkpolicy web-out --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/egress/-\",\"value\":{\"ports\":[{\"port\":53,\"protocol\":\"UDP\"}]}}]'"]
      half:
        local: ["sed '/namespaceSelector/,/kube-system/d; s/^      podSelector/    - podSelector/' web-to-dns-right.yaml | kubectl apply -f -"]
        namespace: ["sed s/kube-system/default/ web-to-dns-right.yaml | kubectl apply -f -"]
        wide: ["sed 's/53, protocol: TCP/8080, protocol: TCP/' web-to-dns-right.yaml | kubectl apply -f -"]
        removed: [kubectl delete networkpolicy web-out]
    after: {light: [dns]}

  - id: told
    figures: [policies web dns from=test/tester to=pay]
    rule: {about: told/rule}

  - id: your-turn
    figures: ["policies web from=test/tester to={app} callers=intruder"]
    challenge:
      hints_done:
        - 'objects("NetworkPolicy").exists(p, has(p.spec.ingress) && p.spec.ingress.exists(r, r.from.exists(f, has(f.namespaceSelector))))'
        - 'objects("NetworkPolicy").filter(p, has(p.spec.ingress)).size() >= 2'

  - id: names
    optional: true
    start: first
    figures: [policies web from=test/tester to=pay]
    do:
      terminal: kubectl exec -n test tester -- curl -sS http://pay.default
      prints: '^pay 2\.0'
    after: {}
    simplified: {}
