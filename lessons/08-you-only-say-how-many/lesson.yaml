# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 8
minutes: 9
picture: how-many
lab: {scenario: default, adds: ./monday.yaml}
shows: [users, services, control-plane]
earned: [pod, service, worker, control-plane, deployment, controller, replicas, rollout]
links:
  - concepts/workloads/controllers/deployment
  - concepts/architecture/controller
  - concepts/architecture/self-healing

steps:
  - id: monday
    names: [cart]
    say: {light: [service/cart]}
    recall: {right: b}

  - id: fewer
    view: apps
    rows: [cart]
    columns: []
    predict:
      right: c
      outcomes:
        a: 'pods("cart").size() < 4'
        b: 'pods("cart").size() == 4 && !pods("cart").exists(p, p.age < 60)'
        c: 'pods("cart").size() == 4 && pods("cart").exists(p, p.age < 60)'
      beliefs: {a: [33], b: [27, 41]}
    do:
      control: delete-pod cart
      goal: >-
        deployment("cart").replicas == 4
        && pods("cart").exists(p, p.status == "Terminating" || p.age < 60)
      near:
        number: 'deployment("cart").replicas != 4'
        other: 'pods("web").size() != 6 || pods("pay").exists(p, p.age < 60)'
      solution: [kubectl delete pod -l app=cart --field-selector spec.nodeName=worker-1]
      also:
        - [kubectl delete pod -l app=cart]
      half:
        number: [kubectl scale deployment cart --replicas=3]
        other: [kubectl delete pod -l app=pay]
    run:
      for: 15s
      speed: 2
      values:
        where: 'pods("cart").filter(p, p.age < 60)[0].node'
    see: {right: b}
    after: {light: [deployment/cart]}

  - id: number
    view: apps
    rows: [cart]
    columns: []
    do:
      control: scale cart down
      goal: 'deployment("cart").replicas == 3'
      near:
        again: 'deployment("cart").replicas == 4 && pods("cart").exists(p, p.age <= seconds())'
        other-number: 'deployment("cart").replicas < 3 || deployment("cart").replicas > 4'
      values: {wanted: 'deployment("cart").replicas'}
      solution: [kubectl scale deployment cart --replicas=3]
      also:
        - ["kubectl patch deployment cart -p '{\"spec\":{\"replicas\":3}}'"]
      half:
        again: [kubectl delete pod -l app=cart]
        other-number: [kubectl scale deployment cart --replicas=2]
    run:
      until: 'pods("cart").size() == 3'
      limit: 2m
      speed: 1
    after: {light: [deployment/cart]}

  - id: template
    view: apps
    rows: [cart]
    columns: [sources, services]
    say: {light: [pod/cart]}
    predict:
      right: d
      outcomes:
        a: 'pods("cart").exists(p, p.image.endsWith(":1.4"))'
        b: >-
          pods("cart").all(p, p.image.endsWith(":1.5"))
          && pods("cart").exists(p, p.age > seconds("template"))
        c: >-
          pods("cart").all(p, p.image.endsWith(":1.5") && p.age <= seconds("template"))
          && failed("cart", "template") > 0
        d: >-
          pods("cart").all(p, p.image.endsWith(":1.5") && p.age <= seconds("template"))
          && failed("cart", "template") == 0
      beliefs: {a: [5], b: [37], c: [35]}
    do:
      control: editor cart.yaml
      goal: 'deployment("cart").image.endsWith(":1.5")'
      near:
        no-such: >-
          !deployment("cart").image.endsWith(":1.4") && !deployment("cart").image.endsWith(":1.5")
      values: {image: 'deployment("cart").image'}
      solution: [kubectl set image deployment/cart cart=shop.local/cart:1.5]
      also:
        - [kubectl apply -f cart.yaml, kubectl set image deployment/cart cart=shop.local/cart:1.5]
      half:
        no-such: [kubectl set image deployment/cart cart=shop.local/cart:15]
    run:
      until: >-
        pods("cart").size() == 3 && pods("cart").all(p, p.ready && p.image.endsWith(":1.5"))
      limit: 5m
      speed: 2
      values: {served: 'answered("cart", "template")'}
    see: {right: b}
    after: {}

  - id: typo
    view: apps
    rows: [web]
    columns: [sources, services]
    # Finding the typo is the task in the step mend.
    explanations: never
    predict:
      right: c
      outcomes:
        a: 'failing("web") > 0'
        b: 'answers("web") && deployment("web").image.endsWith("1.4") && deployment("web").revision > 1'
        c: 'answers("web") && !deployment("web").image.endsWith("1.4")'
        d: 'answers("web") && deployment("web").revision == 1'
      beliefs: {a: [35], b: [35, 9], d: [35]}
    run:
      acts: [kubectl set image deployment/web web=shop.lcoal/web:1.5]
      for: 15m
      speed: 60
      values: {served: 'answered("web")'}
    see: {right: c}
    after: {}

  - id: told
    view: apps
    rows: [web]
    columns: [sources, services]
    explanations: never
    debrief: [fewer, template, typo]
    rule: {}

  - id: mend
    view: apps
    rows: [web]
    columns: [sources, services]
    do:
      control: editor web.yaml
      goal: 'pods("web").size() == 6 && pods("web").all(p, p.ready)'
      near:
        deleted: >-
          deployment("web").image.startsWith("shop.lcoal/")
          && pods("web").exists(p, !p.ready && p.age <= seconds())
        scaled: 'deployment("web").replicas != 6'
        no-such: >-
          !deployment("web").image.startsWith("shop.lcoal/")
          && pods("web").exists(p, p.status == "ErrImagePull" || p.status == "ImagePullBackOff")
      values:
        wanted: 'deployment("web").replicas'
        image: 'deployment("web").image'
      solution: [kubectl rollout undo deployment/web]
      also:
        - [kubectl set image deployment/web web=shop.local/web:1.5]
      half:
        deleted: [kubectl delete pod -l app=web --field-selector status.phase=Pending, wait 5s]
        scaled: [kubectl scale deployment web --replicas=8]
        no-such: [kubectl set image deployment/web web=shop.local/web:1.7, wait 10s]
    after: {}

  - id: night
    shows: [users, services, control-plane, versions]
    say: {light: [pod/pay]}
    run:
      acts: [kubectl set image pods -l app=pay pay=shop.local/pay:1.5]
      until: 'pods("pay").exists(p, p.ready && p.restarts > 0) && answers("pay")'
      limit: 2m
      speed: 8

  - id: morning
    shows: [users, services, control-plane, versions]
    predict:
      right: b
      outcomes:
        a: 'pods("pay").all(p, p.image.endsWith(":1.5"))'
        b: 'pods("pay").all(p, p.image.endsWith(":1.4"))'
        c: 'pods("pay").all(p, !p.image.endsWith(":1.4") && !p.image.endsWith(":1.5"))'
      beliefs: {a: [37], c: [5]}
    run:
      acts: [kubectl delete pod -l app=pay]
      for: 30s
      speed: 8
    after: {light: [pod/pay]}

  - id: record
    view: apps
    rows: [cart]
    columns: []
    predict:
      right: b
      outcomes:
        a: 'deployment("cart").replicas != 6'
        b: 'deployment("cart").replicas == 6 && seconds("idle") > 0'
        c: 'deployment("cart").replicas == 6 && seconds("idle") == 0'
      beliefs: {a: [34], c: [34]}
    run:
      acts:
        - kill-process cp-1 kube-controller-manager
        - kill-process cp-2 kube-controller-manager
        - kill-process cp-3 kube-controller-manager
        - kubectl scale deployment cart --replicas=6
      until: 'pods("cart").filter(p, p.ready).size() == 6'
      limit: 2m
      speed: 2
      stops:
        - id: idle
          when: 'deployment("cart").replicas == 6 && pods("cart").size() == 3'
          holds: 5s
          light: [pod/cart]
    after: {light: [pod/cart]}
    simplified: {}
