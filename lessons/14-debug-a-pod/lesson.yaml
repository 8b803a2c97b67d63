# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 14
minutes: 15
picture: debug-a-pod
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
figures: [startup pay, browser http://shop.local/ compact]
earned: [pod, deployment, event, imagepullbackoff, crashloopbackoff, environment-variable, init-container, sidecar]
links:
  - tasks/debug/debug-application/debug-pods
  - concepts/workloads/pods/init-containers
  - concepts/workloads/pods/sidecar-containers
controls:
  cpu:
    kind: switch
    value: quantity(object("Deployment", "cart").spec.template.spec.containers[0].resources.requests.cpu) > quantity("2")
    runs:
      "on": [kubectl set resources deploy/cart --requests=cpu=64]
      "off": [kubectl set resources deploy/cart --requests=cpu=400m]
  image:
    kind: switch
    value: deployment("cart").image.endsWith(":9.9")
    runs:
      "on": ["kubectl set image deploy/cart cart=shop.local/v2/cart:9.9"]
      "off": ["kubectl set image deploy/cart cart=shop.local/v2/cart:2.0"]
  port:
    kind: switch
    value: object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.env) && c.env.exists(e, e.name == "PORT"))
    runs:
      "on": [kubectl set env deploy/cart PORT=abc]
      "off": [kubectl set env deploy/cart PORT-]

steps:
  - id: sabotage
    figures: [startup cart events log]
    controls: [cpu, image, port]
    do:
      speed: 3
      goal: 'pods("cart").exists(p, p.restarts > 0 && p.status != "Running" && log(p.name).contains("FATAL"))'
      near:
        no-node: 'pods("cart").exists(p, p.reserved > 2000)'
        no-image: 'pods("cart").exists(p, p.status in ["ErrImagePull", "ImagePullBackOff"])'
      progress: [no-node, no-image]
      solution: [&port kubectl set env deploy/cart PORT=abc]
      also:
        - [&cpu kubectl set resources deploy/cart --requests=cpu=64, *port, kubectl set resources deploy/cart --requests=cpu=400m]
      half:
        no-node: [*cpu, *port]
        no-image: ["kubectl set image deploy/cart cart=shop.local/v2/cart:9.9", wait 10s]
    after: {light: [stages]}

  - id: pending
    start: first
    figures: [startup pay log, browser http://shop.local/ compact]
    recall: {first: true, right: c, about: two-programs-one-address/crash/predict}
    say: {light: [stages]}
    predict:
      right: b
      outcomes:
        a: 'log("pay").contains("nodes")'
        b: 'log("pay") == ""'
        c: 'log("pay").contains("FATAL")'
    do: {terminal: kubectl logs deploy/pay}

  - id: events
    figures: [startup pay events]
    do:
      terminal: kubectl describe pod -l app=pay
      prints: Insufficient cpu

  - id: cpu
    do:
      control: terminal
      draft: kubectl set resources deploy/pay --requests=cpu=___
      goal: 'pods("pay").exists(p, p.node != "" && p.reserved >= 300)'
      near:
        too-little: 'pods("pay").exists(p, p.reserved < 300)'
        too-much: 'pods("pay").exists(p, p.reserved > 2000 && p.reserved != 700000)'
      solution: [kubectl set resources deploy/pay --requests=cpu=700m]
      also:
        - [kubectl set resources deploy/pay --requests=cpu=0.5]
      half:
        too-little: [kubectl set resources deploy/pay --requests=cpu=0.7m]
        too-much: [kubectl set resources deploy/pay --requests=cpu=7]
    run:
      until: 'pods("pay").exists(p, p.status == "ImagePullBackOff")'
      limit: 1m
      speed: 4
    after: {light: [pod/pay]}

  - id: tag
    figures: [startup pay events, browser http://shop.local/ compact]
    do:
      control: terminal
      goal: 'deployment("pay").image.matches("^shop.local/v2/pay(:2[.][01]|:latest)?$")'
      near:
        typo: 'deployment("pay").image.startsWith("shop.lcoal/") && deployment("pay").image != "shop.lcoal/v2/pay:2.1"'
        other: '!deployment("pay").image.matches("^shop.lcoal/|^shop.local/v2/pay(:2[.][01]|:latest)?$")'
      solution: ["kubectl set image deploy/pay pay=shop.local/v2/pay:2.1"]
      also:
        - [kubectl describe pod -l app=pay, "kubectl set image deploy/pay pay=shop.local/v2/pay:2.0"]
      half:
        typo: ["kubectl set image deploy/pay pay=shop.lcoal/v2/pay:2.0"]
        other: ["kubectl set image deploy/pay pay=shop.local/v2/pay:v2.0"]
    run:
      until: 'pods("pay").exists(p, p.status == "CrashLoopBackOff" && p.restarts >= 2)'
      limit: 2m
      speed: 5
    after: {light: [pod/pay]}

  - id: read
    figures: [startup pay log, browser http://shop.local/ compact]
    do:
      terminal: kubectl logs deploy/pay
      prints: FATAL PORT

  - id: crash
    do:
      control: editor pay.yaml
      line: "value: UTC"
      speed: 2
      goal: 'pods("pay").exists(p, p.ready && p.reserved >= 300) && answers("shop.local/")'
      holds: 2s
      near:
        starved: 'pods("pay").exists(p, p.ready && p.reserved < 300)'
        port: 'pods("pay").exists(p, !p.ready && env(p.name, "PORT").matches("^[0-9]+$") && env(p.name, "PORT") != "8080")'
        same: 'pods("pay").exists(p, p.age <= seconds() && p.restarts > 0)'
      solution: [kubectl apply -f pay-right.yaml]
      also:
        - [kubectl set env deploy/pay PORT=8080]
        - [kubectl set env deploy/pay PORT-]
      half:
        starved: [kubectl set resources deploy/pay --requests=cpu=0.7m, kubectl set env deploy/pay PORT=8080]
        port: [kubectl set env deploy/pay PORT=80]
        same: [kubectl apply -f pay.yaml]
    after: {light: [stages]}

  - id: summary
    rule: {about: tag/after}

  - id: your-turn
    figures: [startup web, browser http://shop.local/ compact]
    challenge:
      hints_done:
        - 'pods("web").exists(p, p.ready || p.restarts > 0)'

  - id: restarted
    optional: true
    start: new
    lab: {scenario: shop-v2, adds: ./lab-restarted.yaml, control_plane: 1}
    figures: [startup cart log]
    say: {light: [pod/cart]}
    predict:
      right: a
      outcomes:
        a: 'pods("cart")[0].restarts > 0 && !log("cart").contains("FATAL") && log("cart").contains("Connected")'
        b: 'log("cart").contains("FATAL") && !log("cart").contains("Connected")'
        c: 'log("cart").contains("FATAL") && log("cart").contains("Connected")'
    do:
      terminal: kubectl logs deploy/cart
      prints: '^Connected to the database'
    after: {light: [log]}

  - id: previous
    optional: true
    figures: [startup cart previous log]
    do:
      terminal: kubectl logs deploy/cart --previous
      prints: '^FATAL cannot connect'
    after: {light: [previous]}

  - id: init
    optional: true
    start: new
    lab: {scenario: shop-v2, adds: ./lab-init.yaml, control_plane: 1}
    figures: [startup cart log, browser http://shop.local/ compact]
    say: {light: [stages]}
    predict:
      right: c
      outcomes:
        a: 'log("cart").contains("bad address")'
        b: 'previousLog("cart").contains("bad address")'
        c: 'log("cart", "check-db").contains("bad address")'
    do:
      terminal: kubectl logs deploy/cart -c check-db
      prints: 'bad address'
    after: {light: [log]}

  - id: repair
    optional: true
    figures: [startup cart, browser http://shop.local/ compact]
    do:
      control: editor cart.yaml
      line: database
      speed: 2
      goal: >-
        has(object("Deployment", "cart").spec.template.spec.initContainers)
        && deployment("cart").updated > 0 && pods("cart").all(p, p.ready) && answers("shop.local/")
      near:
        removed: 'object("Deployment", "cart").exists && !has(object("Deployment", "cart").spec.template.spec.initContainers)'
        same: 'pods("cart").exists(p, p.age <= seconds() && p.status in ["Init:Error", "Init:CrashLoopBackOff"])'
      solution: [kubectl apply -f cart-right.yaml]
      also:
        - [kubectl create service externalname database --external-name=db.default.svc.cluster.local, kubectl delete pod -l app=cart]
      half:
        removed: ["kubectl patch deploy cart -p '{\"spec\":{\"template\":{\"spec\":{\"initContainers\":null}}}}'"]
        same: [kubectl delete pod -l app=cart]
    after: {light: [stages]}

  - id: helper
    optional: true
    figures: [startup cart, browser http://shop.local/ compact]
    say: {}
    predict:
      right: b
      outcomes:
        a: 'pods("cart").exists(p, p.ready)'
        b: 'pods("cart").all(p, p.status == "Init:1/2")'
        c: 'pods("cart").exists(p, p.status == "Init:CrashLoopBackOff")'
    run:
      acts: [kubectl apply -f helper.yaml]
      for: 5m
      speed: 40
    after: {light: [pod/cart]}

  - id: sidecar
    optional: true
    figures: [startup cart, browser http://shop.local/ compact]
    say: {}
    do:
      control: editor sidecar.yaml
      line: ___
      speed: 2
      goal: >-
        object("Deployment", "cart").spec.template.spec.initContainers.exists(c, has(c.restartPolicy))
        && deployment("cart").updated > 0 && pods("cart").all(p, p.ready) && answers("shop.local/")
      near:
        no-sidecar: >-
          pods("cart").exists(p, p.ready)
          && !(has(object("Deployment", "cart").spec.template.spec.initContainers)
          && object("Deployment", "cart").spec.template.spec.initContainers.exists(c, has(c.restartPolicy)))
      slips: {rejected: kubectl apply}
      solution: [kubectl apply -f sidecar-right.yaml]
      also:
        - [kubectl replace -f sidecar-right.yaml]
      half:
        no-sidecar: [kubectl apply -f cart-right.yaml, wait 10s]
        rejected: [kubectl apply -f sidecar.yaml]
    after: {light: [stages]}
    simplified: {}
