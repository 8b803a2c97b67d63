# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 8
minutes: 15
picture: how-many
lab: {scenario: default, adds: ./monday.yaml}
earned: [pod, service, worker, control-plane, deployment, controller, replicas, rollout]
links:
  - concepts/workloads/controllers/deployment
  - concepts/architecture/controller
  - concepts/architecture/self-healing
controls:
  delete:
    kind: tap
    each: pods("cart").filter(p, p.status != "Terminating").map(p, p.name)
    run: ["kubectl delete pod {item} --wait=false"]
  replicas:
    kind: slider
    options: [0, 1, 2, 3, 4, 5, 6]
    value: deployment("cart").replicas
    run: ["kubectl scale deployment cart --replicas={value}"]
  surge:
    kind: slider
    options: [1, 2, 3]
    value: object("Deployment", "cart").spec.strategy.rollingUpdate.maxSurge
    run:
      - >-
        kubectl patch deployment cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":{value}}}}}'
  unavailable:
    kind: slider
    options: [0, 1, 2, 3]
    value: object("Deployment", "cart").spec.strategy.rollingUpdate.maxUnavailable
    run:
      - >-
        kubectl patch deployment cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":{value}}}}}'
  version:
    kind: choice
    options: ["1.4", "1.5"]
    value: '["1.4", "1.5", ""].filter(tag, deployment("cart").image.endsWith(tag))[0]'
    run: ["kubectl set image deployment/cart cart=shop.local/cart:{value}"]

steps:
  - id: whack
    figures: [deployment cart customers]
    controls: [delete]
    do:
      speed: 2
      goal: 'deployment("cart").replicas == 4 && pods("cart").filter(p, p.age <= seconds() && p.status != "Terminating").size() >= 3'
      holds: 6s
      near:
        scaled: 'deployment("cart").replicas != 4'
        replaced: 'pods("cart").exists(p, p.age <= seconds())'
      progress: [replaced]
      solution: [kubectl delete pod -l app=cart --field-selector spec.nodeName!=worker-1]
      also:
        - [kubectl delete pod -l app=cart]
      half:
        scaled: [kubectl scale deployment cart --replicas=1]
        replaced: [kubectl delete pod -l app=cart --field-selector spec.nodeName=worker-1]
    after: {light: [deployment/cart]}

  - id: number
    controls: [delete, replicas]
    figures: [deployment cart loop]
    explanations: always
    do:
      goal: 'deployment("cart").replicas == 3'
      near:
        again: 'deployment("cart").replicas == 4 && pods("cart").exists(p, p.age <= seconds())'
        other-number: 'deployment("cart").replicas < 3 || deployment("cart").replicas > 4'
      progress: [again]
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
    after: {light: [controller]}

  - id: monday
    figures: [deployment cart customers]
    recall: {first: true, right: b, about: a-node-dies/ask/predict}

  - id: template
    figures: [deployment cart versions rollout customers]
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
      line: "image:"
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
    after: {light: [rollout]}

  - id: crash
    figures: [deployment web replicasets customers]
    predict:
      right: c
      outcomes:
        a: 'failing("web") > 0'
        b: 'answers("web") && deployment("web").image.endsWith("1.4")'
        c: 'answers("web") && !deployment("web").image.endsWith("1.4")'
      beliefs: {a: [35], b: [35, 9]}
    do:
      control: terminal
      draft: kubectl set image deployment/web web=___
      # Correcting a mistyped image isn't enough, because the rollback would return to it.
      goal: >-
        deployment("web").image == "shop.local/v2/web:2.0" && objects("ReplicaSet", "app=web").all(r,
        r.spec.template.spec.containers[0].image in ["shop.local/web:1.4", "shop.local/v2/web:2.0"])
      retry: &mistyped >-
        !objects("ReplicaSet", "app=web").all(r,
        r.spec.template.spec.containers[0].image in ["shop.local/web:1.4", "shop.local/v2/web:2.0"])
      near:
        other-image: *mistyped
      values:
        image: >-
          objects("ReplicaSet", "app=web").map(r, r.spec.template.spec.containers[0].image)
          .filter(i, !(i in ["shop.local/web:1.4", "shop.local/v2/web:2.0"]))
      solution: [kubectl set image deployment/web web=shop.local/v2/web:2.0]
      also:
        - ["kubectl set image deploy web '*=shop.local/v2/web:2.0'"]
      half:
        other-image:
          - kubectl set image deployment/web web=shop.local/web:2.0
          - wait 2s
          - kubectl set image deployment/web web=shop.local/v2/web:2.0
    run:
      for: 11m
      speed: 60
      values:
        served: 'answered("web")'
        old: 'pods("web").filter(p, p.ready).size()'
        pod: '(pods("web").filter(p, p.restarts > 0) + pods("web"))[0].name'
    after: {light: [replicasets]}

  - id: read-log
    figures: [deployment web replicasets]
    do:
      terminal: kubectl logs {crash.pod}
    after: {}

  - id: undo
    figures: [deployment web replicasets]
    do:
      control: terminal
      commands: [kubectl rollout undo deployment/web]
      goal: 'deployment("web").image in ["shop.local/web:1.4", "shop.local/web:1.5"]'
      near:
        deleted: >-
          deployment("web").image == "shop.local/v2/web:2.0"
          && pods("web").exists(p, p.age < seconds())
        other-image: >-
          !(deployment("web").image
          in ["shop.local/web:1.4", "shop.local/web:1.5", "shop.local/v2/web:2.0"])
        other-app: '!deployment("cart").image.endsWith(":1.5")'
      values: {image: 'deployment("web").image'}
      solution: [kubectl rollout undo deployment/web]
      also:
        - [kubectl set image deployment/web web=shop.local/web:1.4]
      half:
        deleted: [wait 2s, kubectl delete pod -l app=web, wait 5s]
        other-image: [kubectl set image deployment/web web=shop.local/v2/web:2.1]
        other-app: [kubectl rollout undo deployment/cart]
    run:
      until: >-
        pods("web").size() == deployment("web").replicas
        && deployment("web").available == deployment("web").replicas
      limit: 5m
      speed: 1

  - id: write
    figures: [deployment catalog stored, workers small catalog]
    explanations: always
    do:
      control: editor new-app.yaml
      speed: 2
      goal: >-
        deployment("catalog").replicas == 2 && deployment("catalog").image == "shop.local/catalog:1.0"
        && deployment("catalog").ready == 2 && object("Deployment", "catalog").spec.template.metadata.labels != {"app": "cart"}
      near:
        overwritten: 'deployment("cart").image.contains("catalog")'
        label: 'deployment("catalog").exists && object("Deployment", "catalog").spec.template.metadata.labels == {"app": "cart"}'
        other-image: 'deployment("catalog").exists && deployment("catalog").image != "shop.local/catalog:1.0"'
        count: 'deployment("catalog").exists && deployment("catalog").replicas != 2'
      values:
        image: 'deployment("catalog").image'
        wanted: 'deployment("catalog").replicas'
      solution: [kubectl apply -f new-app-right.yaml]
      also:
        - [kubectl create deployment catalog --image=shop.local/catalog:1.0 --replicas=2]
      half:
        overwritten: [kubectl set image deployment/cart cart=shop.local/catalog:1.0]
        label: ["kubectl create deployment catalog --image=shop.local/catalog:1.0 --replicas=2 --dry-run=client -o yaml | sed 's/app: catalog/app: cart/' | kubectl apply -f -"]
        other-image: [kubectl create deployment catalog --image=catalog:1.0]
        count: [kubectl create deployment catalog --image=shop.local/catalog:1.0]
    after: {light: [deployment/catalog]}

  - id: desired
    figures: [deployment catalog stored loop, workers small catalog]
    rule: {about: number/after}

  - id: your-turn
    figures: ["traffic plain small {app}", workers small, "deployment {app} stored"]
    challenge:
      hints_done:
        - 'deployment("{app}").exists && !pod("{app}-demo").exists'

  - id: pace
    optional: true
    start: new
    lab: {scenario: default, adds: ./three-carts.yaml}
    figures: [deployment cart versions customers]
    controls: [surge, unavailable, version]
    do:
      goal: >-
        pods("cart").filter(p, p.ready && p.status == "Running" && p.image != deployment("cart").image).size() == 3
        && pods("cart").filter(p, !p.ready && p.status != "Terminating" && p.image == deployment("cart").image).size() == 3
      holds: 1s
      near:
        short: 'deployment("cart").ready < 3'
        again: 'deployment("cart").revision > 1 && pods("cart").size() < 6'
      solution:
        - &surge >-
          kubectl patch deployment cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3}}}}'
        - &update kubectl set image deployment/cart cart=shop.local/cart:1.5
      also:
        - [*surge, kubectl set image deployment/cart cart=shop.local/cart:1.3]
      half:
        short:
          - >-
            kubectl patch deployment cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":3}}}}'
          - *update
        again: [*update]
    run: {for: 15s, speed: 2}
    after: {}

  - id: night
    optional: true
    figures: [deployment pay versions]
    say: {}
    run:
      acts: [kubectl set image pods -l app=pay pay=shop.local/pay:1.5]
      until: 'pods("pay").exists(p, p.ready && p.restarts > 0) && answers("pay")'
      limit: 2m
      speed: 8

  - id: morning
    optional: true
    figures: [deployment pay versions loop]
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
    after: {light: [template, pod/pay]}

  - id: record
    optional: true
    start: night
    figures: [deployment cart stored loop, workers small cart]
    explanations: always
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
          light: [controller, deployment/cart]
    after: {light: [controller]}
    simplified: {}
