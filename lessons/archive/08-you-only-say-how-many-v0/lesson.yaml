# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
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

steps:
  - id: monday
    figures: [deployment cart customers]
    recall: {first: true, right: b, about: a-node-dies/ask/predict}
    say: {light: [deployment/cart]}

  - id: fewer
    figures: [deployment cart loop]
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
    after: {light: [controller]}

  - id: number
    controls: [delete, replicas]
    figures: [deployment cart loop]
    explanations: always
    do:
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
    after: {light: [controller]}

  - id: template
    figures: [deployment cart versions rollout customers]
    say: {light: [template]}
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
    see: {right: b}
    after: {light: [rollout]}

  - id: typo
    figures: [deployment web replicasets customers]
    say: {light: [replicasets]}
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
    figures: [deployment web replicasets customers]
    debrief: [fewer, template, typo]
    rule: {about: fewer/after}

  - id: status
    figures: [deployment web replicasets]
    say: {}
    run:
      for: 1s
      speed: 4
      values: {pod: '(pods("web").filter(p, !p.ready) + pods("web"))[0].name'}

  - id: describe
    figures: [deployment web replicasets]
    do:
      terminal: kubectl describe pod {status.pod} | tail -n 3
    see: {right: b}
    after: {}

  - id: mend
    figures: [deployment web replicasets]
    do:
      control: editor web.yaml
      line: "image:"
      # The expected fixes count immediately. Any other image counts once its pods are ready.
      goal: >-
        deployment("web").replicas == 6
        && (deployment("web").image in ["shop.local/web:1.4", "shop.local/web:1.5"]
        || pods("web").exists(p, p.ready && p.image == deployment("web").image))
      near:
        deleted: >-
          deployment("web").image.startsWith("shop.lcoal/")
          && pods("web").exists(p, !p.ready && p.age <= seconds())
        scaled: 'deployment("web").replicas != 6'
        no-such: >-
          !deployment("web").image.startsWith("shop.lcoal/")
          && pods("web").exists(p, p.image == deployment("web").image && p.status in ["ErrImagePull", "ImagePullBackOff"])
      values:
        wanted: 'deployment("web").replicas'
        image: 'deployment("web").image'
      solution: [kubectl set image deployment/web web=shop.local/web:1.5]
      also:
        - [kubectl rollout undo deployment/web]
      half:
        deleted: [kubectl delete pod -l app=web --field-selector status.phase=Pending, wait 5s]
        scaled: [kubectl scale deployment web --replicas=8]
        no-such: [kubectl set image deployment/web web=shop.local/web:1.7, wait 10s]
    run:
      until: 'pods("web").size() == 6 && pods("web").all(p, p.ready && p.image == deployment("web").image)'
      limit: 5m
      speed: 3
    after: {}

  - id: release
    figures: [deployment web replicasets customers]
    say: {light: [template]}
    run:
      acts: [kubectl set image deployment/web web=shop.local/v2/web:2.0]
      until: 'pods("web").filter(p, p.restarts > 1 && p.status == "CrashLoopBackOff").size() == 3'
      limit: 5m
      speed: 4
      values: {pod: '(pods("web").filter(p, !p.ready) + pods("web"))[0].name'}
    after: {}

  - id: logs
    figures: [deployment web replicasets]
    do:
      terminal: kubectl logs {release.pod}
    see: {right: c}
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
    after: {light: [template]}

  - id: night
    figures: [deployment pay versions]
    say: {}
    run:
      acts: [kubectl set image pods -l app=pay pay=shop.local/pay:1.5]
      until: 'pods("pay").exists(p, p.ready && p.restarts > 0) && answers("pay")'
      limit: 2m
      speed: 8

  - id: morning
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

  - id: declare
    figures: [deployment catalog stored loop, workers catalog]
    explanations: always
    do:
      control: editor catalog.yaml
      line: ___
      goal: 'deployment("catalog").replicas == 4 && deployment("catalog").image == "shop.local/catalog:1.0"'
      near:
        edited: >-
          deployment("catalog").exists
          && (deployment("catalog").replicas != 4 || deployment("catalog").image != "shop.local/catalog:1.0")
      solution: [kubectl apply -f catalog-right.yaml]
      also:
        - [kubectl create deployment catalog --image=shop.local/catalog:1.0 --replicas=4]
      half:
        edited: [kubectl create deployment catalog --image=shop.local/catalog:1.0]
    run:
      until: 'pods("catalog").filter(p, p.ready).size() == 4'
      limit: 3m
      speed: 2
    after: {light: [deployment/catalog, pod/catalog]}

  - id: elsewhere
    figures: [deployment catalog stored loop, workers catalog]
    explanations: always
    say: {light: [worker-2]}
    run:
      acts: [power-off worker-2]
      until: 'pods("catalog").filter(p, p.ready && p.node != "worker-2").size() == 4'
      limit: 10m
      speed: 30
    after: {light: [controller]}

  - id: record
    # This undoes a power failure.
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
