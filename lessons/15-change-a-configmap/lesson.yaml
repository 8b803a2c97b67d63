# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 15
minutes: 14
picture: change-a-configmap
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
figures: [config sale BANNER web, browser http://shop.local/ plain]
earned: [configmap, environment-variable, mount, subpath]
links:
  - concepts/configuration/configmap
  - tutorials/configuration/updating-configuration-via-a-configmap
controls:
  banner:
    kind: choice
    options: [10% OFF, 50% OFF]
    value: 'has(object("ConfigMap", "shop").data.BANNER) ? object("ConfigMap", "shop").data.BANNER : ""'
    run:
      - >-
        kubectl patch configmap shop -p '{"data":{"BANNER":"{value}"}}'
  delete:
    kind: tap
    each: pods("web").map(p, p.name)
    run: ["kubectl delete pod {item} --wait=false"]
  discount:
    kind: choice
    options: [10% OFF, 50% OFF, 70% OFF]
    value: object("ConfigMap", "sale").data.BANNER
    run:
      - >-
        kubectl patch configmap sale -p '{"data":{"BANNER":"{value}"}}'

steps:
  - id: mixed
    figures: &opening [config shop BANNER web, browser http://shop.local/ compact]
    controls: [banner, delete]
    do:
      speed: 4
      goal: >-
        ["10% OFF", "50% OFF"].all(text, pods("web").exists(p,
        p.ready && p.status == "Running" && env(p.name, "BANNER") == text))
      holds: 4s
      near:
        stale: >-
          pods("web").all(p, p.ready && env(p.name, "BANNER") != object("ConfigMap", "shop").data.BANNER)
      progress: [stale]
      solution:
        - &ten >-
          kubectl patch configmap shop -p '{"data":{"BANNER":"10% OFF"}}'
        - &delete kubectl delete $(kubectl get pods -l app=web --sort-by=.metadata.creationTimestamp -o name | head -n 1)
        - wait 10s
        - &fifty >-
          kubectl patch configmap shop -p '{"data":{"BANNER":"50% OFF"}}'
        - *delete
      also:
        - [*fifty, kubectl delete pods -l app=web, wait 10s, *ten, *delete]
      half:
        stale: [*ten]
    after: {light: [pod/web]}

  - id: everyone
    explanations: always
    figures: *opening
    do:
      control: terminal
      commands: [kubectl edit configmap shop, kubectl rollout restart deployment web]
      speed: 4
      goal: >-
        object("ConfigMap", "shop").data.BANNER.contains("30") && pods("web").size() > 0
        && pods("web").all(p, p.ready && env(p.name, "BANNER").contains("30"))
      near:
        stale: >-
          object("ConfigMap", "shop").data.BANNER.contains("30")
          && pods("web").all(p, p.ready && !env(p.name, "BANNER").contains("30"))
        early: 'deployment("web").revision > 1 && !object("ConfigMap", "shop").data.BANNER.contains("30")'
      progress: [stale]
      solution:
        - &thirty >-
          kubectl patch configmap shop -p '{"data":{"BANNER":"30% OFF"}}'
        - kubectl rollout restart deployment web
      also:
        - [*thirty, kubectl delete pods -l app=web]
      half:
        stale: [*thirty]
        early: [kubectl rollout restart deployment web]
    after: {light: [pod/web]}

  - id: create
    start: first
    figures: [startup mail]
    recall: {first: true, right: b, about: you-only-say-how-many/template/predict}
    do:
      control: terminal
      speed: 4
      goal: 'object("ConfigMap", "sale").data.BANNER == "10% OFF" && env("mail", "SUBJECT") != ""'
      near:
        key: 'object("ConfigMap", "sale").exists && !(has(object("ConfigMap", "sale").data) && has(object("ConfigMap", "sale").data.BANNER))'
        edited: 'object("ConfigMap", "sale").data.BANNER != "10% OFF"'
        name: '!object("ConfigMap", "sale").exists && objects("ConfigMap").exists(c, !(c.metadata.name in ["shop", "kube-root-ca.crt"]))'
      slips: {quotes: 'kubectl create (configmap|cm) [^"'']*=10% OFF'}
      solution: ['kubectl create configmap sale --from-literal=BANNER="10% OFF"']
      also:
        - [kubectl describe pod -l app=mail, "echo -n '10% OFF' > BANNER", kubectl create configmap sale --from-file=BANNER]
      half:
        key: ['kubectl create configmap sale --from-literal=SUBJECT="10% OFF"']
        edited: [kubectl create configmap sale --from-literal=BANNER=Hello]
        name: ['kubectl create configmap mail --from-literal=BANNER="10% OFF"']
        quotes: ["kubectl create configmap sale --from-literal=BANNER=10% OFF || true"]
    after: {light: [stages]}

  - id: connect
    explanations: always
    do:
      control: editor web-env.yaml
      former_file: web.yaml
      line: secretRef
      speed: 2
      goal: >-
        deployment("web").replicas == 3 && pods("web").exists(p, p.ready && env(p.name, "BANNER") == "10% OFF")
        && !object("Deployment", "web").spec.template.spec.containers.exists(c,
        has(c.env) && c.env.exists(e, e.name == "BANNER" && has(e.value)))
      near:
        replaced: >-
          object("Deployment", "web").spec.template.spec.containers.exists(c, !has(c.envFrom)
          || !c.envFrom.exists(e, has(e.configMapRef) && e.configMapRef.name == "shop") || !c.envFrom.exists(e, has(e.secretRef)))
        missing: 'pods("web").exists(p, p.status == "CreateContainerConfigError")'
        literal: >-
          object("Deployment", "web").spec.template.spec.containers.exists(c,
          has(c.env) && c.env.exists(e, e.name == "BANNER" && has(e.value)))
        scaled: 'deployment("web").replicas != 3'
      solution: [kubectl apply -f web-right.yaml]
      also:
        - [kubectl set env deployment/web --from=configmap/sale]
      half:
        replaced: ["sed 's/{name: shop}/{name: sale}/' web-env.yaml | kubectl apply -f -"]
        missing:
          - >-
            kubectl patch deployment web -p
            '{"spec":{"template":{"spec":{"containers":[{"name":"web","env":[{"name":"BANNER","valueFrom":{"configMapKeyRef":{"name":"sales","key":"BANNER"}}}]}]}}}}'
        literal: ['kubectl set env deployment/web BANNER="10% OFF"']
        scaled: [kubectl scale deployment web --replicas=2]
    run:
      until: 'pods("web").size() == 3 && pods("web").all(p, p.ready && env(p.name, "BANNER") != "")'
      limit: 3m
      speed: 4
    after: {light: [pod/web]}

  - id: mount
    # The labels on the pipes would give away the next prediction.
    explanations: never
    say: {light: [pod/web]}
    do:
      control: editor web-volume.yaml
      former_file: web-files.yaml
      line: ___
      speed: 2
      goal: >-
        deployment("web").replicas == 3
        && pods("web").exists(p, p.ready && env(p.name, "BANNER") == "" && file(p.name, "/etc/shop/BANNER") != "")
      near:
        volume: >-
          object("Deployment", "web").spec.template.spec.volumes.exists(v, has(v.configMap) && v.configMap.name != "sale")
        unmounted: >-
          has(object("Deployment", "web").spec.template.spec.volumes)
          && object("Deployment", "web").spec.template.spec.containers.all(c, !has(c.volumeMounts))
        path: >-
          object("Deployment", "web").spec.template.spec.containers.exists(c,
          has(c.volumeMounts) && !c.volumeMounts.exists(m, m.mountPath in ["/etc/shop", "/etc/shop/"]))
        variable: >-
          object("Deployment", "web").spec.template.spec.containers.exists(c,
          has(c.volumeMounts) && has(c.env) && c.env.exists(e, e.name == "BANNER"))
        scaled: 'deployment("web").replicas != 3'
      progress: [unmounted, variable]
      solution: [kubectl replace -f web-files-right.yaml]
      also:
        - [kubectl apply -f web-files-right.yaml]
      half:
        volume: ["sed 's/name: sale/name: shop/' web-files-right.yaml | kubectl apply -f -"]
        unmounted: ["sed s/___/sale/ web-volume.yaml | kubectl apply -f -"]
        path:
          - >-
            kubectl patch deployment web -p
            '{"spec":{"template":{"spec":{"volumes":[{"name":"settings","configMap":{"name":"sale"}}],"containers":[{"name":"web","volumeMounts":[{"name":"settings","mountPath":"/shop"}]}]}}}}'
        variable:
          - kubectl set env deployment/web --from=configmap/sale
          - >-
            kubectl patch deployment web -p
            '{"spec":{"template":{"spec":{"volumes":[{"name":"settings","configMap":{"name":"sale"}}],"containers":[{"name":"web","volumeMounts":[{"name":"settings","mountPath":"/etc/shop"}]}]}}}}'
        scaled: [kubectl scale deployment web --replicas=2]
    run:
      until: 'pods("web").size() == 3 && pods("web").all(p, p.ready && file(p.name, "/etc/shop/BANNER") != "")'
      limit: 3m
      speed: 4

  - id: inside
    explanations: never
    do:
      terminal: kubectl exec deploy/web -- cat /etc/shop/BANNER
      prints: '^10% OFF'
      slips: {listed: 'kubectl exec (deploy|deployment)/web +-- +ls( +-\w+)* +/etc/shop/?$'}
      progress: [listed]

  - id: files
    controls: [discount]
    predict:
      right: d
      outcomes:
        a: 'pods("web").all(p, !file(p.name, "/etc/shop/BANNER").contains("70"))'
        b: 'pods("web").all(p, file(p.name, "/etc/shop/BANNER").contains("70") && p.restarts > 0)'
        c: 'pods("web").all(p, file(p.name, "/etc/shop/BANNER").contains("70")) && seconds("files") < 1'
        d: 'pods("web").all(p, file(p.name, "/etc/shop/BANNER").contains("70") && p.restarts == 0) && seconds("files") >= 1'
    do:
      goal: 'object("ConfigMap", "sale").data.BANNER.contains("70")'
      near:
        other: '!object("ConfigMap", "sale").data.BANNER.matches("70|50|10")'
      solution:
        - >-
          kubectl patch configmap sale -p '{"data":{"BANNER":"70% OFF"}}'
      also:
        - [kubectl delete configmap sale, 'kubectl create configmap sale --from-literal=BANNER="70% OFF"']
      half:
        other:
          - >-
            kubectl patch configmap sale -p '{"data":{"BANNER":"7% OFF"}}'
    run:
      until: 'pods("web").all(p, file(p.name, "/etc/shop/BANNER").contains("70"))'
      limit: 3m
      speed: 8
      values: {took: 'seconds("files")'}
    after:
      light: [pod/web]
      moment: {when: 'pods("web").exists(p, file(p.name, "/etc/shop/BANNER").contains("70"))'}

  - id: recap
    rule: {about: mixed/after}

  - id: your-turn
    figures: ["config {name} BANNER web"]
    challenge:
      speed: 4
      hints_done:
        - 'object("Deployment", "web").spec.template.spec.volumes.exists(v, has(v.configMap))'

  - id: sub-path
    optional: true
    start: new
    lab: {scenario: shop-v2, adds: ./lab-three-ways.yaml, control_plane: 1}
    figures: [config sale BANNER web-a web-b web-c, browser http://shop.local/ plain]
    say: {light: [pod/web-c]}
    predict:
      right: b
      outcomes:
        a: 'file("web-b", "/etc/shop/BANNER") == "SOLD OUT" && file("web-c", "/etc/shop/BANNER") == "SOLD OUT"'
        b: 'file("web-b", "/etc/shop/BANNER") == "SOLD OUT" && file("web-c", "/etc/shop/BANNER") != "SOLD OUT"'
        c: 'file("web-b", "/etc/shop/BANNER") != "SOLD OUT" && file("web-c", "/etc/shop/BANNER") == "SOLD OUT"'
    run:
      acts:
        - >-
          kubectl patch configmap sale -p '{"data":{"BANNER":"SOLD OUT"}}'
      for: 5m
      speed: 40
    after: {light: [pod/web-c]}

  - id: typo
    optional: true
    start: new
    lab: {scenario: shop-v2, adds: ./lab-typo.yaml, control_plane: 1}
    figures: [config shop PAY_URL web, browser http://shop.local/ compact]
    say: {light: [browser]}
    do:
      control: editor shop.yaml
      line: "PAY_URL:"
      goal: 'object("ConfigMap", "shop").data.PAY_URL.matches("^http://pay([.]default([.]svc([.]cluster[.]local)?)?)?(:80)?/?$") && object("ConfigMap", "shop").data.CART_URL == "http://cart" && object("ConfigMap", "shop").data.DB_HOST == "db"'
      near:
        other: 'object("ConfigMap", "shop").data != {"CART_URL": "http://cart", "DB_HOST": "db", "PAY_URL": "http://payy"}'
      solution:
        - >-
          kubectl patch configmap shop -p '{"data":{"PAY_URL":"http://pay"}}'
      also:
        - - >-
            kubectl patch configmap shop -p '{"data":{"PAY_URL":"http://pay.default:80"}}'
      half:
        other:
          - >-
            kubectl patch configmap shop -p '{"data":{"PAY_URL":"pay"}}'
    run: {for: 2m, speed: 20}

  - id: recover
    optional: true
    figures: [config shop PAY_URL web, browser http://shop.local/ compact]
    do:
      control: terminal
      speed: 4
      goal: 'answers("shop.local/") && pods("web").size() == deployment("web").replicas && pods("web").all(p, p.ready)'
      near:
        payments: 'deployment("pay").revision > 1 && deployment("web").revision == 1'
      solution: [kubectl rollout restart deployment web]
      also:
        - [kubectl delete pods -l app=web]
      half:
        payments: [kubectl rollout restart deployment pay]
    after: {light: [browser]}
    simplified: {}
