# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 20
minutes: 15
picture: run-a-statefulset
lab: {scenario: shop-v2, adds: ./shop.yaml}
figures: [statefulset db]
earned: [statefulset, claim, claim-template, headless-service, persistent-volume]
links:
  - concepts/workloads/controllers/statefulset
  - tasks/run-application/run-replicated-stateful-application
  - tasks/run-application/force-delete-stateful-set-pod
controls:
  replicas:
    kind: slider
    options: [1, 2, 3]
    value: object("statefulset", "db").spec.replicas
    run: ["kubectl scale statefulset db --replicas={value}"]
  delete:
    kind: tap
    each: pods("db").map(p, p.name)
    run: ["kubectl delete pod {item}"]

steps:
  - id: leftover
    controls: [replicas]
    do:
      speed: 4
      goal: 'objects("pv").size() == 3 && pods("db").size() == 1 && object("statefulset", "db").spec.replicas == 1'
      near:
        grown: 'objects("pv").size() == 3 && object("statefulset", "db").spec.replicas > 1'
        two: 'objects("pv").size() == 2'
      progress: [grown, two]
      solution: [&up kubectl scale statefulset db --replicas=3, wait 60s, kubectl scale statefulset db --replicas=1]
      also:
        - [*up, kubectl rollout status sts/db, kubectl scale sts/db --replicas=1]
      half:
        grown: [*up, wait 60s]
        two: [kubectl scale statefulset db --replicas=2, wait 10s]
    after: {light: [claims]}

  - id: clear
    start: first
    run:
      acts: [kubectl delete statefulset db, kubectl delete pvc data-db-0 --wait=false]
      until: 'pods("db").size() == 0 && objects("pv").size() == 0'
      limit: 2m
      speed: 2

  - id: template
    figures: ["statefulset db | browser http://shop.local/orders compact"]
    do:
      control: editor db.yaml
      line: ___
      speed: 4
      goal: >-
        pods("db").size() == 1 && pod("db-0").ready && objects("pvc").size() == 1
        && quantity(object("pvc", "data-db-0").spec.resources.requests.storage) == quantity("1Gi")
        && object("pvc", "data-db-0").spec.accessModes == ["ReadWriteOnce"]
        && object("statefulset", "db").spec.serviceName == "db-pods" && answers("shop.local/orders")
      near:
        mode: 'object("statefulset", "db").spec.volumeClaimTemplates[0].spec.accessModes != ["ReadWriteOnce"]'
        size: 'quantity(object("statefulset", "db").spec.volumeClaimTemplates[0].spec.resources.requests.storage) != quantity("1Gi")'
      solution: [kubectl apply -f db-right.yaml]
      also:
        - ["sed s/1Gi/1024Mi/ db-right.yaml | kubectl apply -f -"]
      half:
        mode: ["sed s/Once/Many/ db-right.yaml | kubectl apply -f -"]
        size: ["sed s/1Gi/1G/ db-right.yaml | kubectl apply -f -"]
    after: {light: [claims]}

  - id: order
    figures: ["statefulset db | browser http://shop.local/ plain"]
    recall: {first: true, right: b, about: keep-data-in-a-volume/kept/do}
    do:
      control: browser
      goal: 'request("http://shop.local/orders").body.contains("#")'
      solution: [curl -d item=mug shop.local/orders]
      also:
        - ["curl -d 'item=shirt&name=Mina' http://shop.local/orders"]
      half:
        only-looks: [curl shop.local/orders]

  - id: replace
    controls: [delete]
    figures: ["statefulset db addresses | browser http://shop.local/orders plain"]
    predict:
      right: c
      outcomes:
        a: 'pod("db-1").exists'
        b: '!pod("db-0").exists && !pod("db-1").exists'
        c: 'pod("db-0").exists && request("http://shop.local/orders").body.contains("#")'
    do:
      goal: >-
        object("statefulset", "db").spec.replicas == 1 && !has(object("pvc", "data-db-0").metadata.deletionTimestamp)
        && pods("db").exists(p, p.status == "Terminating" || p.age < seconds())
      near:
        owner: '!object("statefulset", "db").exists || object("statefulset", "db").spec.replicas != 1'
      solution: [kubectl delete pod db-0]
      also:
        - [kubectl rollout restart statefulset db]
      half:
        owner: [kubectl delete statefulset db]
        same-pod: [kill-container db-0]
    run:
      until: 'seconds() >= 4 && pod("db-0").ready && answers("shop.local/orders")'
      limit: 2m
      speed: 2
    after: {light: [pod/db-0]}

  - id: grow
    predict:
      right: b
      outcomes:
        a: 'file("db-1", "/var/lib/postgresql/18/docker/base/data.json").contains("\"last_id\":1") && objects("pvc").size() == 3'
        b: 'file("db-1", "/var/lib/postgresql/18/docker/base/data.json").contains("\"last_id\":0")'
        c: 'objects("pvc").size() == 1'
    do:
      control: terminal
      draft: kubectl scale statefulset db ___
      goal: 'object("statefulset", "db").spec.replicas == 3'
      near:
        count: '!(object("statefulset", "db").spec.replicas in [1, 3])'
      slips: {kind: 'kubectl scale deploy\w*[ /]db\b'}
      solution: [*up]
      also:
        - [kubectl scale sts/db --replicas 3]
      half:
        count: [kubectl scale statefulset db --replicas=2]
        kind: [kubectl scale deployment db --replicas=3]
    run:
      until: &three 'pods("db").size() == 3 && pods("db").all(p, p.ready)'
      limit: 4m
      speed: 4
    after: {light: [claims]}

  - id: pin
    figures: ["statefulset db from=web | browser http://shop.local/orders compact"]
    say: {light: [service/db]}
    do:
      control: terminal
      draft: kubectl set env deploy/web DB_HOST=___
      speed: 3
      goal: >-
        pods("web").size() == 1 && env("web", "DB_HOST").matches("^db-0[.]db-pods([.]default([.]svc([.]cluster[.]local[.]?)?)?)?$")
        && log("web").contains("no such host")
      near:
        other-pod: 'env("web", "DB_HOST").matches("^db-[12][.]db-pods")'
        unknown: 'env("web", "DB_HOST") != "db" && !env("web", "DB_HOST").matches("^db-0[.]db-pods($|[.]default)")'
        early: 'service("db-pods").exists'
      values: {host: 'env("web", "DB_HOST")'}
      solution: [kubectl set env deploy/web DB_HOST=db-0.db-pods]
      also:
        - [kubectl set env deploy/web DB_HOST=db-0.db-pods.default.svc.cluster.local]
        - [kubectl set env deploy/web DB_HOST=db-0, wait 20s, kubectl set env deploy/web DB_HOST=db-0.db-pods]
      half:
        other-pod: [kubectl set env deploy/web DB_HOST=db-2.db-pods, wait 20s]
        unknown: [kubectl set env deploy/web DB_HOST=db-0, wait 20s]
        early: [kubectl apply -f service-right.yaml]
    after: {light: [browser]}

  - id: why
    figures: ["statefulset db | browser http://shop.local/orders compact"]
    do:
      terminal: kubectl logs deploy/web
      prints: 'lookup db-0\.db-pods\S* no such host'
      slips: {database: 'kubectl logs (\w+/)?db(-\d)?\b'}
    see: {right: a}
    after: {}

  - id: headless
    figures: ["statefulset db from=web names | browser http://shop.local/orders compact"]
    do:
      control: editor service.yaml
      line: ___
      speed: 3
      goal: >-
        object("Service", "db-pods").spec.clusterIP == "None" && object("Service", "db-pods").spec.selector == {"app": "db"}
        && env("web", "DB_HOST").startsWith("db-0.db-pods") && answers("shop.local/orders")
      near:
        address: 'object("Service", "db-pods").spec.clusterIP != "None"'
        label: 'object("Service", "db-pods").spec.selector != {"app": "db"}'
        name: '!service("db-pods").exists && objects("Service").exists(s, s.spec.clusterIP == "None")'
      solution: [kubectl apply -f service-right.yaml]
      also:
        - [kubectl create service clusterip db-pods --clusterip=None, kubectl set selector service db-pods app=db]
      half:
        address: ["sed /clusterIP/d service-right.yaml | kubectl apply -f -"]
        label: ["sed 's/app: db/app: web/' service-right.yaml | kubectl apply -f -"]
        name: ["sed s/db-pods/db-0/ service-right.yaml | kubectl apply -f -"]
    after: {light: [deployment/web]}

  - id: told
    rule: {about: grow/after}

  - id: your-turn
    figures: ["statefulset {app} names"]
    challenge:
      speed: 4
      hints_done:
        - 'objects("pvc").size() > 1 && object("Service", "{service}").spec.clusterIP == "None"'

  - id: three-pods
    optional: true
    start: first
    controls: [replicas]
    do:
      speed: 8
      goal: *three
      solution: [*up]
      also:
        - [kubectl scale sts/db --replicas 3]
      half:
        two: [kubectl scale statefulset db --replicas=2]

  - id: update
    optional: true
    figures: ["statefulset db images | browser http://shop.local/orders plain"]
    predict:
      right: b
      outcomes:
        a: 'pod("db-0").age > pod("db-2").age + 5'
        b: 'pod("db-2").age > pod("db-0").age + 5'
        c: 'pod("db-0").age <= pod("db-2").age + 5 && pod("db-2").age <= pod("db-0").age + 5'
    do:
      control: terminal
      goal: 'object("statefulset", "db").spec.template.spec.containers[0].image == "postgres:18.1"'
      retry: &other-image '!(object("statefulset", "db").spec.template.spec.containers[0].image in ["postgres:18.0", "postgres:18.1"])'
      near:
        image: *other-image
      solution: [kubectl set image statefulset/db postgres=postgres:18.1]
      also:
        - ["kubectl set image sts db *=postgres:18.1"]
      half:
        image: [kubectl set image statefulset/db postgres=postgres:17]
    run:
      until: 'pods("db").size() == 3 && pods("db").all(p, p.ready && p.image == "postgres:18.1") && answers("shop.local/orders")'
      limit: 5m
      speed: 4
      stops:
        - id: gap
          when: 'pod("db-0").image == "postgres:18.1" && !pod("db-0").ready'
          holds: 2s
          light: [pod/db-0]
    after: {}

  - id: cleanup
    optional: true
    controls: [replicas, delete]
    do:
      control: terminal
      goal: >-
        pods("db").size() == 1 && object("statefulset", "db").spec.replicas == 1 && objects("pvc").size() == 1
        && !has(object("pvc", "data-db-0").metadata.deletionTimestamp)
      retry: >-
        !object("statefulset", "db").exists || !object("pvc", "data-db-0").exists
        || has(object("pvc", "data-db-0").metadata.deletionTimestamp)
      near:
        no-set: '!object("statefulset", "db").exists'
        own-claim: '!object("pvc", "data-db-0").exists || has(object("pvc", "data-db-0").metadata.deletionTimestamp)'
        in-use: 'object("statefulset", "db").spec.replicas > 1 && objects("pvc").exists(c, has(c.metadata.deletionTimestamp))'
        replaced: 'object("statefulset", "db").spec.replicas == 3 && pods("db").exists(p, p.age < seconds())'
        claims-left: 'pods("db").size() == 1 && objects("pvc").filter(c, !has(c.metadata.deletionTimestamp)).size() > 1'
      progress: [in-use, claims-left]
      solution: [kubectl scale statefulset db --replicas=1, kubectl delete pvc data-db-1 data-db-2]
      also:
        - [kubectl delete pvc data-db-1 data-db-2 --wait=false, kubectl scale statefulset db --replicas=1]
      half:
        no-set: [kubectl delete statefulset db]
        own-claim: [kubectl delete pvc --all --wait=false]
        in-use: [kubectl delete pvc data-db-1 data-db-2 --wait=false]
        replaced: [kubectl delete pod db-1 db-2, wait 10s]
        claims-left: [kubectl scale statefulset db --replicas=1, wait 10s]
    after: {light: [volumes]}

  - id: differences
    optional: true
    simplified: {}
