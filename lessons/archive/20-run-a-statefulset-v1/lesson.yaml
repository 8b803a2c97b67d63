# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 20
minutes: 13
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

  - id: order
    start: first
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
      goal: 'pods("db").exists(p, p.status == "Terminating" || p.age < seconds())'
      solution: [kubectl delete pod db-0]
      also:
        - [kubectl rollout restart statefulset db]
      half:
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
      control: editor db.yaml
      line: replicas
      goal: 'object("statefulset", "db").spec.replicas == 3'
      near:
        count: '!(object("statefulset", "db").spec.replicas in [1, 3])'
      solution: [kubectl apply -f db-right.yaml]
      also:
        - [kubectl scale sts/db --replicas 3]
      half:
        count: [kubectl scale statefulset db --replicas=2]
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
      speed: 3
      goal: 'pods("web").size() == 1 && env("web", "DB_HOST").startsWith("db-0.db") && answers("shop.local/orders")'
      near:
        other-pod: 'env("web", "DB_HOST").matches("^db-[12][.]db")'
        unknown: 'env("web", "DB_HOST") != "db" && failing("shop.local/orders") > 0'
      values: {host: 'env("web", "DB_HOST")'}
      solution: [kubectl set env deploy/web DB_HOST=db-0.db]
      also:
        - [kubectl set env deploy/web DB_HOST=db-0.db.default.svc.cluster.local]
        - [kubectl set env deploy/web DB_HOST=db-0, wait 20s, kubectl set env deploy/web DB_HOST=db-0.db]
      half:
        other-pod: [kubectl set env deploy/web DB_HOST=db-2.db, wait 20s]
        unknown: [kubectl set env deploy/web DB_HOST=db-0, wait 20s]
    after: {light: [deployment/web]}

  - id: cleanup
    controls: [replicas, delete]
    figures: ["statefulset db | browser http://shop.local/orders compact"]
    do:
      control: terminal
      goal: >-
        pods("db").size() == 1 && object("statefulset", "db").spec.replicas == 1 && objects("pvc").size() == 1
        && !has(object("pvc", "data-db-0").metadata.deletionTimestamp) && request("http://shop.local/orders").body.contains("#")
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
        - [kubectl apply -f db-right.yaml]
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

  - id: differences
    optional: true
    simplified: {}
