# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 10
minutes: 15
picture: one-name
lab: {scenario: default, adds: ./raffle.yaml}
earned: [label, pod, service, worker, deployment, controller]
links:
  - concepts/services-networking/service
  - concepts/overview/working-with-objects/labels
  - concepts/configuration/liveness-readiness-startup-probes
controls:
  relabel:
    kind: tap
    each: pods("cart").map(p, p.name)
    run: ["kubectl label pod {item} app=test --overwrite"]
  selector:
    kind: choice
    options: [cart, test]
    value: service("cart").selector["app"]
    run: ["kubectl set selector service cart app={value}"]
  delete:
    kind: tap
    each: pods("tickets").map(p, p.name)
    run: ["kubectl delete pod {item} --wait=false"]
  replicas:
    kind: slider
    options: [1, 2, 3]
    value: deployment("pay").replicas
    run: ["kubectl scale deployment pay --replicas={value}"]

steps:
  - id: steer
    figures: ["service cart labels"]
    controls: [relabel, selector]
    do:
      speed: 2
      goal: >-
        service("cart").endpoints == 1 && pods("cart").filter(p, p.ready).size() >= 3
        && curl("web", "http://cart/")[0].startsWith("cart-")
      holds: 4s
      near:
        fewer: 'deployment("cart").replicas < 3'
        nobody: 'service("cart").endpoints == 0'
        several: 'pods("test").size() > 1'
        replaced: 'pods("test").size() > 0 && service("cart").selector["app"] == "cart"'
      progress: [replaced]
      values: {count: 'pods("test").size()'}
      solution:
        - &relabel kubectl label pods -l app=cart --field-selector spec.nodeName=worker-1 app=test --overwrite
        - &select kubectl set selector service cart app=test
      also:
        - - kubectl label pods -l app=cart --field-selector spec.nodeName=worker-4 chosen=yes
          - kubectl set selector service cart chosen=yes
      half:
        fewer: [kubectl scale deployment cart --replicas=1]
        nobody: [*select]
        several: [kubectl label pods -l app=cart app=test --overwrite]
        replaced: [*relabel]
    after: {light: [service/cart]}

  - id: lost
    start: first
    figures: ["service tickets labels ports addresses from=page"]
    recall: {first: true, right: c, about: two-programs-one-address/crash/predict}
    say: {light: [pod/tickets]}

  - id: name
    figures: ["service tickets labels ports addresses from=page"]
    do:
      control: terminal
      goal: >-
        service("tickets").type == "ClusterIP" && object("Service", "tickets").spec.ports.size() == 1
        && curl("page", "http://tickets/")[0].startsWith("tickets-")
      near:
        label: 'service("tickets").exists && service("tickets").selector != {"app": "tickets"}'
        port: '!object("Service", "tickets").spec.ports.exists(p, p.port == 80)'
        target: 'service("tickets").endpoints > 0 && curl("page", "http://tickets/") == [""]'
        open: 'object("Service", "tickets").spec.type != "ClusterIP" || object("Service", "tickets").spec.ports.size() > 1'
        name: '!service("tickets").exists && service("page").exists'
      values: {target: 'string(object("Service", "tickets").spec.ports[0].targetPort)'}
      solution: [kubectl expose deployment tickets --port=80 --target-port=9000]
      also:
        - ["kubectl create service clusterip tickets --tcp=80:9000"]
      half:
        label: [kubectl expose deployment page --name=tickets --port=80 --target-port=8080]
        port: [kubectl expose deployment tickets --port=9000 --target-port=80]
        target: [kubectl expose deployment tickets --port=80]
        open: [kubectl expose deployment tickets --port=80 --target-port=9000 --type=NodePort]
        name: [kubectl expose deployment page --port=80 --target-port=9000]
    after: {light: [service/tickets]}

  - id: replaced
    controls: [delete]
    figures: ["service tickets labels ports addresses from=page"]
    predict:
      right: c
      outcomes:
        a: 'curl("page", "http://tickets/") == [""]'
        b: 'false'
        c: 'curl("page", "http://tickets/") != [""]'
      beliefs: {a: [43], b: [45]}
    do:
      goal: >-
        service("tickets").exists && deployment("tickets").replicas == 1
        && deployment("tickets").image == "ghcr.io/shop/tickets:1.0"
        && pods("tickets").exists(p, p.status == "Terminating" || p.age <= seconds())
      near:
        owner: '!deployment("tickets").exists || deployment("tickets").replicas != 1'
        service: '!service("tickets").exists'
      values: {old: 'pods("tickets")[0].ip'}
      solution: [kubectl delete pod -l app=tickets]
      also:
        - [kubectl rollout restart deployment tickets]
      half:
        owner: [kubectl delete deployment tickets]
        service: [kubectl delete service tickets, kubectl delete pod -l app=tickets]
    run:
      until: >-
        pods("tickets").size() == 1 && pods("tickets").all(p, p.ready && p.age >= 12 && p.age <= seconds("replaced"))
        && curl("page", "http://tickets/") != [""]
      limit: 3m
      speed: 2
      values: {ip: 'pods("tickets")[0].ip'}
    after: {light: [service/tickets]}

  - id: ready
    controls: [replicas]
    figures: ["service pay"]
    predict:
      right: b
      outcomes:
        a: 'service("pay").endpoints > 1'
        b: 'service("pay").endpoints == 1 && failed("pay", "ready") == 0'
        c: 'service("pay").endpoints == 0'
      beliefs: {a: [47]}
    do:
      goal: 'deployment("pay").replicas == 2 && service("pay").endpoints == 1'
      near:
        too-many: 'deployment("pay").replicas > 2 || service("pay").endpoints > 1'
      solution: [kubectl scale deployment pay --replicas=2]
      also:
        - [kubectl scale deployment pay --replicas=3, kubectl scale deployment pay --replicas=2]
      half:
        too-many: [kubectl scale deployment pay --replicas=3]
        other-app: [kubectl scale deployment cart --replicas=5]
    run: {for: 10s, speed: 1}
    after: {}

  - id: write
    start: new
    lab: {scenario: default, adds: ./raffle-beta.yaml}
    figures: ["service page labels ports from=web"]
    do:
      control: editor page-service.yaml
      # kubectl expose copies the Deployment's labels, and leaves no annotation.
      goal: >-
        service("page").type == "ClusterIP" && object("Service", "page").spec.ports.size() == 1
        && (has(object("Service", "page").metadata.annotations) || !has(object("Service", "page").metadata.labels))
        && curl("web", "http://page/")[0].startsWith("page-")
        && service("page").selector["app"] == "page" && service("page").endpoints == deployment("page").ready
      holds: 2s
      near:
        label: 'service("page").exists && service("page").endpoints == 0'
        other-pods: 'service("page").exists && !("app" in service("page").selector && service("page").selector["app"] == "page")'
        port: '!object("Service", "page").spec.ports.exists(p, p.port == 80)'
        target: 'service("page").endpoints > 0 && curl("web", "http://page/") == [""]'
        name: '!service("page").exists && objects("Service").exists(s, has(s.spec.selector) && s.spec.selector["app"] == "page")'
        open: &open 'object("Service", "page").spec.type != "ClusterIP" || object("Service", "page").spec.ports.size() > 1'
        shortcut: 'has(object("Service", "page").metadata.labels) && !has(object("Service", "page").metadata.annotations)'
        beta: 'service("page").endpoints > 0 && service("page").endpoints != deployment("page").ready'
      solution: [kubectl apply -f page-stable.yaml]
      also:
        - [kubectl create -f page-stable.yaml]
        - [&expose kubectl expose deployment page --port=80 --target-port=8080, kubectl apply -f page-stable.yaml]
      half:
        label: [kubectl apply -f page.yaml]
        other-pods: [kubectl expose deployment web --name=page --port=80 --target-port=8080]
        port: [kubectl expose deployment page --port=8080]
        target: [kubectl expose deployment page --port=80 --target-port=9000]
        name: [kubectl expose deployment page --name=pages --port=80 --target-port=8080]
        open: [kubectl apply -f node-port.yaml]
        shortcut: [*expose]
        beta: [kubectl apply -f page-right.yaml]
    after: {light: [service/page]}

  - id: told
    figures: ["service cart labels"]
    rule: {about: ready/after}

  - id: your-turn
    figures: ["service {app} labels ports from=web"]
    challenge:
      reveals: '^k(ubectl)? (get|describe) (svc|service|ep|endpoint)'
      hints_done:
        - 'object("Service", "{app}").spec.selector.env == "{env}"'

  - id: eight
    optional: true
    # The random choices depend on the lab's time. At its first second, they don't look like a rotation.
    start: first
    figures: ["service cart replies from=tickets"]
    predict:
      right: c
      outcomes:
        a: >-
          curl("tickets", "-H Connection:close http://cart/[1-8]").all(n, n == curl("tickets", "-H Connection:close http://cart/[1-8]")[0])
        b: >-
          curl("tickets", "-H Connection:close http://cart/[1-8]")[0] != curl("tickets", "-H Connection:close http://cart/[1-8]")[1]
          && curl("tickets", "-H Connection:close http://cart/[1-8]")[0] == curl("tickets", "-H Connection:close http://cart/[1-8]")[4]
          && curl("tickets", "-H Connection:close http://cart/[1-8]")[1] == curl("tickets", "-H Connection:close http://cart/[1-8]")[5]
          && curl("tickets", "-H Connection:close http://cart/[1-8]")[2] == curl("tickets", "-H Connection:close http://cart/[1-8]")[6]
        c: >-
          curl("tickets", "-H Connection:close http://cart/[1-8]").exists(n, n != curl("tickets", "-H Connection:close http://cart/[1-8]")[0])
          && !(curl("tickets", "-H Connection:close http://cart/[1-8]")[0] == curl("tickets", "-H Connection:close http://cart/[1-8]")[4]
          && curl("tickets", "-H Connection:close http://cart/[1-8]")[1] == curl("tickets", "-H Connection:close http://cart/[1-8]")[5]
          && curl("tickets", "-H Connection:close http://cart/[1-8]")[2] == curl("tickets", "-H Connection:close http://cart/[1-8]")[6])
      beliefs: {a: [49], b: [49]}
    do:
      terminal: 'kubectl exec deploy/tickets -- curl -s -H "Connection: close" "http://cart/[1-8]"'
      # Eight replies, and not all from the same pod.
      prints: '^(?=(cart-.*\n){7}cart-)(cart-\S+ ).*\n(\2.*\n)*(?!\2)cart-'
    after: {light: [service/cart]}

  - id: kept
    optional: true
    figures: ["service cart replies from=tickets"]
    predict:
      right: c
      outcomes:
        a: 'curl("tickets", "http://cart/[1-8]").exists(n, n != curl("tickets", "http://cart/")[0])'
        b: 'false'
        c: 'curl("tickets", "http://cart/[1-8]").all(n, n == curl("tickets", "http://cart/")[0])'
      beliefs: {a: [49], b: [49, 57]}
    do:
      terminal: 'kubectl exec deploy/tickets -- curl -s "http://cart/[1-8]"'
      prints: '^(cart-\S+ ).*\n(\1.*\n){6}\1'
    after: {}

  - id: mend
    optional: true
    figures: ["service page labels ports from=web"]
    do:
      control: editor page.yaml
      line: "app:"
      goal: >-
        service("page").type == "ClusterIP" && object("Service", "page").spec.ports.size() == 1
        && curl("web", "http://page/")[0].startsWith("page-")
      near:
        open: *open
        label: 'service("page").exists && service("page").endpoints == 0'
        other-pods: 'service("page").selector["app"] != "page"'
        port: 'service("page").endpoints > 0 && curl("web", "http://page/") == [""]'
      values:
        label: 'service("page").selector["app"]'
        count: 'service("page").endpoints'
      solution: [kubectl apply -f page-right.yaml]
      also:
        - [*expose]
      half:
        open: [kubectl expose deployment page --port=80 --target-port=8080 --type=NodePort]
        other-pods: [kubectl expose deployment web --name=page --port=80 --target-port=8080]
        label: [kubectl apply -f page.yaml]
        port: [kubectl expose deployment page --port=80 --target-port=80]
    after: {light: [service/page]}

  - id: node-port
    optional: true
    figures: ["service page http://10.0.0.23:30080/"]
    say: {light: [browser]}
    do:
      control: editor node-port.yaml
      line: "type:"
      goal: 'curl("", "http://10.0.0.23:30080/")[0].startsWith("page-")'
      holds: 2s
      near:
        changed: 'service("page").type != "ClusterIP" && curl("", "http://10.0.0.23:30080/") == [""]'
      solution: [kubectl apply -f node-port.yaml]
      also:
        - [kubectl apply -f balancer.yaml]
      half:
        changed: ["kubectl patch service page -p '{\"spec\":{\"type\":\"NodePort\"}}'"]
    after: {light: [worker-3]}

  - id: outage
    optional: true
    figures: ["service page http://10.0.0.21:30080/"]
    say: {light: [worker-1]}
    run:
      acts: [power-off worker-1]
      # Long enough for the Service to drop the dead node's pod.
      for: 75s
      speed: 15
    after: {light: [browser]}

  - id: balancer
    optional: true
    figures: ["service page outside"]
    do:
      control: editor node-port.yaml
      line: "type:"
      goal: 'service("page").type == "LoadBalancer" && curl("web", "http://page/") != [""]'
      near:
        changed: 'curl("web", "http://page/") == [""]'
      solution: [kubectl apply -f balancer.yaml]
      also:
        - ["kubectl patch service page -p '{\"spec\":{\"type\":\"LoadBalancer\"}}'"]
      half:
        changed: [kubectl apply -f page.yaml]
    after: {light: [balancer]}

  - id: external-ip
    optional: true
    figures: ["service page http://203.0.113.20/"]
    run:
      # A cloud provider reports the address in the Service's status.
      acts:
        - >-
          kubectl patch service page --subresource=status
          -p '{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.20"}]}}}'
      for: 4s
      speed: 1
    after: {light: [balancer]}

  - id: home
    optional: true
    figures: ["service page http://page/ later"]
    predict:
      right: c
      outcomes:
        a: 'curl("", "http://page/")[0].startsWith("page-")'
        b: 'curl("", "http://page/")[0].startsWith("web-")'
        c: 'curl("", "http://page/") == [""]'
      beliefs: {a: [44], b: [44]}
    do: {terminal: 'curl http://page/', prints: 'Could not resolve host: page\b'}
    after: {light: [browser]}
    simplified: {}
