# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 19
minutes: 14
picture: keep-data-in-a-volume
lab: {scenario: shop-v2, adds: ./shop.yaml}
figures: ["volumes db | browser http://shop.local/orders plain"]
earned: [volume, mount, emptydir, claim, persistent-volume, storageclass, access-mode, reclaim-policy]
links:
  - concepts/storage/volumes
  - concepts/storage/persistent-volumes
  - concepts/storage/storage-classes
controls:
  kill:
    kind: button
    run: [kill-container db]
  delete:
    kind: button
    run: [kubectl delete pod -l app=db --wait=false]
  order:
    kind: button
    run: [curl -d item=mug shop.local/orders]
  power:
    kind: power
    each: '["worker-2"]'

steps:
  - id: order
    figures: ["volumes db worker-2 | browser http://shop.local/ plain"]
    do:
      control: browser
      commands: [curl -d item=mug shop.local/orders]
      goal: 'request("http://shop.local/orders").body.contains("#")'
      solution: [curl -d item=mug shop.local/orders]
      also:
        - ["curl -d 'item=cap&name=Mina' http://shop.local/orders"]
      half:
        only-looks: [curl shop.local/orders]

  - id: lose
    figures: ["volumes db worker-2 | browser http://shop.local/orders plain"]
    controls: [kill, delete]
    do:
      speed: 1
      goal: 'pods("db").size() == 1 && pods("db")[0].age <= seconds() && request("http://shop.local/orders").body.contains("No orders")'
      near:
        survived: 'pods("db").exists(p, p.restarts > 0 && p.status == "Running")'
      progress: [survived]
      solution: [kill-container db, wait 10s, kubectl delete pod -l app=db]
      also:
        - [kubectl rollout restart deployment db]
      half:
        survived: [kill-container db, wait 10s]
    after: {light: [volumes]}

  - id: review
    recall: {right: b, about: probe-a-container/revive/do}

  - id: claim
    figures: [volumes db classes]
    say: {}
    do:
      control: editor claim.yaml
      goal: >-
        objects("pvc").size() == 1 && object("pvc", "orders").spec.storageClassName == "standard"
        && object("pvc", "orders").spec.accessModes == ["ReadWriteOnce"]
        && quantity(object("pvc", "orders").spec.resources.requests.storage) == quantity("1Gi")
      # The next step reads the claim's first event.
      holds: 2s
      near:
        name: 'objects("pvc").exists(c, c.metadata.name != "orders")'
        class: 'object("pvc", "orders").spec.storageClassName != "standard"'
        mode: 'object("pvc", "orders").spec.accessModes != ["ReadWriteOnce"]'
        size: 'quantity(object("pvc", "orders").spec.resources.requests.storage) != quantity("1Gi")'
      solution: [kubectl apply -f claim-right.yaml]
      also:
        - ["sed /storageClassName/d claim-right.yaml | kubectl apply -f -"]
      half:
        name: ["sed s/orders/photos/ claim-right.yaml | kubectl apply -f -"]
        class: ["sed s/standard/nfs-csi/ claim-right.yaml | kubectl apply -f -"]
        mode: ["sed s/Once/Many/ claim-right.yaml | kubectl apply -f -"]
        size: ["sed s/1Gi/1G/ claim-right.yaml | kubectl apply -f -"]

  - id: pending
    figures: [volumes db]
    do:
      terminal: kubectl describe pvc orders
      prints: waiting for first consumer
      slips: {logs: kubectl logs .*orders}
    see: {right: c}
    after: {light: [claims]}

  - id: mount
    figures: [volumes db]
    do:
      control: editor database.yaml
      former_file: db.yaml
      line: emptyDir
      goal: 'object("pvc", "orders").status.phase == "Bound"'
      near:
        unknown: >-
          object("deployment", "db").spec.template.spec.volumes.exists(v,
          has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName != "orders")
      solution: [kubectl apply -f db-right.yaml]
      also:
        - [kubectl apply -f db.yaml, wait 10s, kubectl apply -f db-right.yaml]
      half:
        unknown: [kubectl apply -f db.yaml]
    run: {until: &back 'seconds() >= 4 && pods("db").size() == 1 && answers("shop.local/orders")', limit: 2m, speed: 2}
    after: {light: [volumes]}

  - id: again
    controls: [order]
    figures: &ordering ["volumes db | browser http://shop.local/ plain"]
    do: &order-again
      control: browser
      goal: 'request("http://shop.local/orders").body.contains("#")'
      solution: [curl -d item=mug shop.local/orders]
      also:
        - ["curl -d 'item=cap&name=Mina' http://shop.local/orders"]
      half:
        only-looks: [curl shop.local/orders]

  - id: kept
    controls: [delete]
    do:
      goal: >-
        deployment("db").replicas == 1 && !has(object("pvc", "orders").metadata.deletionTimestamp)
        && pods("db").exists(p, p.status == "Terminating" || p.age < seconds())
      near:
        owner: '!deployment("db").exists || deployment("db").replicas != 1'
        claim: 'has(object("pvc", "orders").metadata.deletionTimestamp)'
        same-pod: 'pods("db").exists(p, p.restarts > 0)'
      solution: [kubectl delete pod -l app=db]
      also:
        - [kubectl rollout restart deployment db]
      half:
        owner: [kubectl delete deployment db]
        claim: [kubectl delete pvc orders --wait=false]
        same-pod: [kill-container db, wait 10s]
    run: {until: *back, limit: 2m, speed: 1.5}
    after: {light: [volumes]}

  - id: outage
    controls: [power]
    predict:
      right: c
      outcomes:
        a: 'request("http://shop.local/orders").body.contains("#")'
        b: 'request("http://shop.local/orders").body.contains("No orders")'
        c: 'pods("db").exists(p, p.status == "Pending" && p.node == "")'
    do:
      goal: '!machine("worker-2").on && machine("worker-1").on'
      near:
        other: '!machine("worker-1").on'
      solution: [power-off worker-2]
      also:
        - [shut-down worker-2]
      half:
        other: [power-off worker-1]
    run:
      until: 'pods("db").exists(p, p.status == "Pending" && p.age >= 240)'
      limit: 15m
      speed: 45
    after: {light: [volumes]}

  - id: back
    controls: [power]
    do:
      goal: 'machine("worker-2").on || machine("worker-2").booting'
      solution: [power-on worker-2]
      also:
        - [wait 1m, power-on worker-2]
      half:
        another-pod: [kubectl delete pod -l app=db --wait=false]
    run: {until: *back, limit: 6m, speed: 8}
    after: {light: [browser]}
    rule: {about: kept/after}

  - id: your-turn
    figures: [volumes db classes]
    controls: [order, delete]
    challenge:
      speed: 4
      hints_done:
        - 'objects("pvc").exists(c, c.spec.storageClassName == "nfs-csi")'
        - 'objects("pvc").exists(c, c.spec.storageClassName == "nfs-csi" && c.status.phase == "Bound")'

  - id: restore
    optional: true
    start: first
    run:
      acts: [kubectl apply -f claim-right.yaml, kubectl apply -f db-right.yaml]
      until: 'seconds() >= 10 && pods("db").size() == 1 && answers("shop.local/orders")'
      limit: 2m
      speed: 4

  - id: last-order
    optional: true
    figures: *ordering
    controls: [order]
    do: *order-again

  - id: cleanup
    optional: true
    say: {light: [claims]}
    predict:
      right: b
      outcomes:
        a: 'objects("pv").exists(v, v.status.phase == "Released")'
        b: 'objects("pv").size() == 0'
        c: 'objects("pv").exists(v, v.status.phase == "Available")'
    do:
      control: terminal
      goal: '!object("pvc", "orders").exists && !deployment("db").exists'
      near:
        in-use: 'deployment("db").exists && has(object("pvc", "orders").metadata.deletionTimestamp)'
        claim-left: '!deployment("db").exists && !has(object("pvc", "orders").metadata.deletionTimestamp)'
      progress: [in-use, claim-left]
      solution: [kubectl delete deployment db, kubectl delete pvc orders]
      also:
        - [kubectl delete pvc orders --wait=false, kubectl delete deployment db]
      half:
        in-use: [kubectl delete pvc orders --wait=false]
        claim-left: [kubectl delete deployment db]
    run: {for: 6s, speed: 2}
    after: {}

  - id: limits
    optional: true
    simplified: {}
