# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 8
minutes: 24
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
  web-surge:
    kind: slider
    options: [1, 2, 3]
    value: object("Deployment", "web").spec.strategy.rollingUpdate.maxSurge
    run:
      - >-
        kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":{value}}}}}'
  web-unavailable:
    kind: slider
    options: [1, 2, 3, 4, 5, 6]
    value: object("Deployment", "web").spec.strategy.rollingUpdate.maxUnavailable
    run:
      - >-
        kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":{value}}}}}'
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
    figures: [deployment cart suffixes]
    controls: [delete]
    do:
      speed: auto
      goal: >-
        deployment("cart").replicas == 4 && pods("cart").filter(p, p.age <= seconds() && p.status != "Terminating").size() >= 3
        && (pods("web") + pods("pay")).all(p, p.age > seconds())
      retry: &others '(pods("web") + pods("pay")).exists(p, p.age <= seconds())'
      holds: 2s
      near:
        others: *others
        scaled: 'deployment("cart").replicas != 4'
        replaced: 'pods("cart").exists(p, p.age <= seconds())'
      progress: [replaced]
      solution: [kubectl delete pod -l app=cart --field-selector spec.nodeName!=worker-1]
      also:
        - [kubectl delete pod -l app=cart]
      half:
        others: [kubectl delete pod --field-selector spec.nodeName!=worker-1]
        scaled: [kubectl scale deployment cart --replicas=1]
        replaced: [kubectl delete pod -l app=cart --field-selector spec.nodeName=worker-1]
    run:
      until: 'pods("cart").size() == 4 && deployment("cart").ready == 4'
      limit: 2m
      speed: auto
    after: {light: [deployment/cart]}

  - id: number
    figures: [deployment cart loop]
    explanations: always
    do:
      control: editor deployment.yaml
      goal: 'deployment("cart").replicas == 3 && deployment("cart").image == "shop.local/cart:1.4"'
      near:
        other-number: 'deployment("cart").exists && !(deployment("cart").replicas in [3, 4])'
      values: {wanted: 'deployment("cart").replicas'}
      solution: ["kubectl patch deployment cart -p '{\"spec\":{\"replicas\":3}}'"]
      also:
        - [kubectl scale deployment cart --replicas=3]
      half:
        other-number: [kubectl scale deployment cart --replicas=2]
    run:
      until: 'pods("cart").size() == 3 && deployment("cart").ready == 3'
      limit: 2m
      speed: 1
    after: {light: [controller]}

  - id: monday
    figures: [deployment cart customers]
    recall: {first: true, right: b, about: a-node-dies/ask/predict}

  - id: nest
    figures: [workers preview cart]
    do:
      control: editor preview.yaml
      applies: true
      line: "name: preview"
      speed: 4
      goal: 'pod("preview").ready && object("Pod", "preview").metadata.labels == {"app": "preview"}'
      near:
        unlabeled: 'pod("preview").exists && objects("Pod", "app=preview").size() == 0'
      solution:
        - |
          cat > preview.yaml <<EOF
          apiVersion: v1
          kind: Pod
          metadata:
            name: preview
            labels:
              app: preview
          spec:
            containers:
              - name: catalog
                image: shop.local/catalog:1.0
          EOF
        - kubectl apply -f preview.yaml
      also:
        - ["kubectl run preview --image=shop.local/catalog:1.0 --labels=app=preview"]
      half:
        unlabeled: ["sed -i '/^labels:/d; /^app:/d; s/^name:/  name:/' preview.yaml", kubectl apply -f preview.yaml]
    after: {light: [pod/preview]}

  - id: list
    figures: [deployment search preview]
    do:
      control: editor search.yaml
      applies: true
      line: ___
      speed: auto
      goal: >-
        deployment("search").images == ["shop.local/search:1.0"] && deployment("search").ready == 2
        && fieldValues("Deployment", "search", "spec.template.spec.containers[*].name") == ["search"]
      near:
        other-image: 'deployment("search").exists && deployment("search").images != ["shop.local/search:1.0"]'
        other-name: 'fieldValues("Deployment", "search", "spec.template.spec.containers[*].name").exists(name, name != "search")'
      values:
        image: 'deployment("search").images'
        name: 'fieldValues("Deployment", "search", "spec.template.spec.containers[*].name")'
      solution:
        - |
          cat > search.yaml <<EOF
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: search
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: search
            template:
              metadata:
                labels:
                  app: search
              spec:
                containers:
                  - name: search
                    image: shop.local/search:1.0
          EOF
        - kubectl apply -f search.yaml
      also:
        - - "sed -i 's|___|- {image: shop.local/search:1.0, name: search}|' search.yaml"
          - kubectl apply -f search.yaml
      half:
        other-image: [kubectl create deployment search --image=search:1.0]
        other-name: ["sed -i 's|___|- {name: pay, image: shop.local/search:1.0}|' search.yaml", kubectl apply -f search.yaml]
    after: {light: [deployment/search]}

  - id: write
    figures: [deployment catalog search preview]
    do:
      control: editor catalog.yaml
      applies: true
      line: ___
      speed: auto
      goal: >-
        deployment("catalog").replicas == 2 && deployment("catalog").image == "shop.local/catalog:1.0"
        && deployment("catalog").ready == 2 && objects("Pod", "app=catalog").size() == 2
        && file("catalog.yaml").contains("shop.local/catalog:1.0")
      near:
        overwritten: 'deployment("cart").image.contains("catalog") || deployment("search").image.contains("catalog")'
        label: >-
          deployment("catalog").exists
          && !object("Deployment", "catalog").spec.template.metadata.labels.exists(k,
          k == "app" && object("Deployment", "catalog").spec.template.metadata.labels[k] == "catalog")
        other-image: 'deployment("catalog").exists && deployment("catalog").image != "shop.local/catalog:1.0"'
        count: 'deployment("catalog").exists && deployment("catalog").replicas != 2'
        shortcut: 'deployment("catalog").exists && !file("catalog.yaml").contains("shop.local/catalog:1.0")'
      values:
        image: 'deployment("catalog").image'
        wanted: 'deployment("catalog").replicas'
      solution:
        - &catalog |
          cat > catalog.yaml <<EOF
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: catalog
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: catalog
            template:
              metadata:
                labels:
                  app: catalog
              spec:
                containers:
                  - name: catalog
                    image: shop.local/catalog:1.0
          EOF
        - &apply kubectl apply -f catalog.yaml
      also:
        - [kubectl create deployment catalog --image=shop.local/catalog:1.0 --replicas=2 --dry-run=client -o yaml > catalog.yaml, *apply]
      half:
        overwritten: [kubectl set image deployment/search search=shop.local/catalog:1.0]
        label: [*catalog, "sed -i 's/app: catalog/app: search/' catalog.yaml", *apply]
        other-image: [*catalog, "sed -i 's|shop.local/||' catalog.yaml", *apply]
        count: [*catalog, "sed -i '/replicas/d' catalog.yaml", *apply]
        shortcut: [kubectl create deployment catalog --image=shop.local/catalog:1.0 --replicas=2]
    after: {light: [deployment/catalog]}

  - id: again
    figures: [deployment catalog search preview suffixes]
    predict:
      right: b
      outcomes:
        a: 'pods("catalog").size() == 4'
        b: 'pods("catalog").size() == 2 && pods("catalog").all(p, p.age >= seconds("write"))'
        c: 'pods("catalog").size() == 2 && pods("catalog").exists(p, p.age < seconds("write"))'
    do:
      terminal: *apply
      prints: 'catalog (unchanged|configured)$'
      slips: {other-file: 'kubectl apply -f (search|preview|deployment)\.yaml'}
    after: {light: [deployment/catalog]}

  - id: desired
    figures: [deployment catalog search preview loop]
    rule: {about: number/after}

  - id: template
    start: new
    lab: &three-carts {scenario: default, adds: ./three-carts.yaml}
    figures: [deployment cart rollout customers]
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
      speed: auto
      control: editor cart.yaml
      line: "image:"
      goal: 'deployment("cart").image == "shop.local/cart:1.5"'
      near:
        no-such: '!(deployment("cart").image in ["shop.local/cart:1.4", "shop.local/cart:1.5"])'
      values: {image: 'deployment("cart").image'}
      solution: [kubectl set image deployment/cart cart=shop.local/cart:1.5]
      also:
        - [kubectl apply -f cart.yaml, kubectl set image deployment/cart cart=shop.local/cart:1.5]
      half:
        no-such: [kubectl set image deployment/cart cart=shop.local/carts:1.5]
    run:
      until: >-
        pods("cart").size() == 3 && pods("cart").all(p, p.ready && p.image.endsWith(":1.5"))
      limit: 5m
      speed: auto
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
      # Correcting a mistyped image isn't enough, because its pods and its ReplicaSet would change the numbers.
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
    after: {light: [replicasets]}

  - id: limits
    figures: [deployment web replicasets customers]
    controls: [web-surge, web-unavailable]
    say: {light: [replicasets]}
    predict:
      right: c
      outcomes:
        a: 'deployment("web").ready == 6'
        b: 'deployment("web").ready > 0 && deployment("web").ready < 6'
        c: 'deployment("web").ready == 0'
    do:
      speed: 2
      goal: 'deployment("web").updated == 6 && deployment("web").ready == 0'
      holds: 4s
      near:
        surge: 'object("Deployment", "web").spec.strategy.rollingUpdate.maxSurge == 3 && deployment("web").ready == 5'
        more: 'deployment("web").updated > 3 && deployment("web").ready > 0'
      progress: [more]
      values: {old: 'deployment("web").ready', new: 'deployment("web").updated'}
      solution:
        - >-
          kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":6}}}}'
      also:
        - - >-
            kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"100%"}}}}'
      half:
        surge:
          - >-
            kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3}}}}'
        more:
          - >-
            kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":3}}}}'
    after: {light: [replicasets]}

  - id: repair
    figures: [deployment web replicasets customers]
    do:
      control: terminal
      goal: &works 'deployment("web").image in ["shop.local/web:1.4", "shop.local/web:1.5"]'
      near:
        other-image: &unknown >-
          deployment("web").exists && !(deployment("web").image
          in ["shop.local/web:1.4", "shop.local/web:1.5", "shop.local/v2/web:2.0"])
      values: {image: 'deployment("web").image'}
      solution: [kubectl set image deployment/web web=shop.local/web:1.4]
      also:
        - [kubectl rollout undo deployment/web]
      half:
        other-image: [kubectl set image deployment/web web=shop.local/v2/web:1.4]
    run:
      until: &recovered >-
        pods("web").size() == deployment("web").replicas
        && deployment("web").available == deployment("web").replicas && answers("web")
      limit: 5m
      speed: auto
    after: {light: [replicasets]}

  - id: your-turn
    figures: ["deployment {app} customers"]
    challenge:
      hints_done:
        - 'deployment("{app}").exists && !pod("{app}-demo").exists'

  - id: relapse
    optional: true
    start: new
    lab: *three-carts
    figures: [deployment web replicasets]
    say: {}
    run:
      acts: [kubectl set image deployment/web web=shop.local/v2/web:2.0]
      for: 1m
      speed: 15
      values: {pod: '(pods("web").filter(p, p.restarts > 0) + pods("web"))[0].name'}

  - id: read-log
    optional: true
    figures: [deployment web replicasets]
    do:
      terminal: kubectl logs {relapse.pod}
    after: {}

  - id: undo
    optional: true
    figures: [deployment web replicasets]
    do:
      control: terminal
      commands: [kubectl rollout undo deployment/web]
      goal: *works
      near:
        deleted: >-
          deployment("web").image == "shop.local/v2/web:2.0"
          && pods("web").exists(p, p.age < seconds())
        other-image: *unknown
      values: {image: 'deployment("web").image'}
      solution: [kubectl rollout undo deployment/web]
      also:
        - [kubectl set image deployment/web web=shop.local/web:1.4]
      half:
        deleted: [wait 2s, kubectl delete pod -l app=web, wait 5s]
        other-image: [kubectl set image deployment/web web=shop.local/v2/web:2.1]
    run: {until: *recovered, limit: 5m, speed: auto}

  - id: pace
    optional: true
    figures: [deployment cart customers]
    controls: [surge, unavailable, version]
    do:
      speed: auto
      goal: >-
        deployment("cart").image.startsWith("shop.local/cart:")
        && pods("cart").filter(p, p.ready && p.status == "Running" && p.image != deployment("cart").image).size() == 3
        && pods("cart").filter(p, !p.ready && p.status != "Terminating" && p.image == deployment("cart").image).size() == 3
      holds: 1s
      near:
        other-image: '!deployment("cart").image.startsWith("shop.local/cart:")'
        short: 'deployment("cart").ready < 3'
        again: 'deployment("cart").revision > 1 && pods("cart").size() < 6'
      solution:
        - &surge >-
          kubectl patch deployment cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3}}}}'
        - &update kubectl set image deployment/cart cart=shop.local/cart:1.5
      also:
        - [*surge, kubectl set image deployment/cart cart=shop.local/cart:1.3]
      half:
        other-image: [*surge, kubectl set image deployment/cart cart=shop.local/carts:1.5]
        short:
          - >-
            kubectl patch deployment cart -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":3}}}}'
          - *update
        again: [*update]
    run: {for: 15s, speed: 2}
    after:
      moment: {when: 'pods("cart").size() == 6'}

  - id: night
    optional: true
    figures: [deployment pay]
    say: {}
    run:
      acts: [kubectl set image pods -l app=pay pay=shop.local/pay:1.5]
      until: 'pods("pay").exists(p, p.ready && p.restarts > 0) && answers("pay")'
      limit: 2m
      speed: 8

  - id: morning
    optional: true
    figures: [deployment pay]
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
    figures: [deployment cart loop]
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
