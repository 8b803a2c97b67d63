# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 29
minutes: 15
picture: zones-and-disks
lab: {scenario: default, adds: ./lab.yaml}
figures: [zones web]
earned: [pod, worker, deployment, scheduler, taint, claim, volume, zone, topology-spread, zonal-disk, out-of-service]
links:
  - concepts/scheduling-eviction/topology-spread-constraints
  - concepts/cluster-administration/node-shutdown
  - concepts/storage/persistent-volumes

controls:
  zone-a:
    kind: switch
    value: '["worker-1", "worker-2"].exists(n, machine(n).on || machine(n).booting)'
    runs:
      on: [power-on zone/a]
      off: [power-off zone/a]
  zone-b:
    kind: switch
    value: '["worker-3", "worker-4"].exists(n, machine(n).on || machine(n).booting)'
    runs:
      on: [power-on zone/b]
      off: [power-off zone/b]
  order:
    kind: button
    run:
      - &order kubectl exec deploy/db -- psql -U shop -c "INSERT INTO orders (item, customer) VALUES ('Mug', 'Mina')"
  power:
    kind: power
    each: '["worker-1", "worker-2"]'

steps:
  - id: outage
    figures: &stateless [stage workers zones taints recovery caption, traffic web]
    controls: [zone-a, zone-b]
    do:
      goal: failing("web") > 0 && !machine("worker-1").on && !machine("worker-2").on && (machine("worker-3").on || machine("worker-3").booting)
      near:
        empty: '!machine("worker-3").on && !machine("worker-3").booting'
      solution: [power-off zone/a]
      also:
        - [power-off worker-1, power-off worker-2]
      half:
        empty: [power-off zone/b]
    after: {light: [pod/web]}

  - id: spread
    figures: *stateless
    start: first
    do:
      control: editor web.yaml
      line: topologyKey
      speed: 4
      goal: >-
        objects("Pod", "app=web").all(p, p.spec.topologySpreadConstraints.exists(c, c.topologyKey == "topology.kubernetes.io/zone"))
        && pods("web").exists(p, p.ready && p.node in ["worker-1", "worker-2"])
        && pods("web").exists(p, p.ready && p.node in ["worker-3", "worker-4"])
      near:
        unknown: >-
          object("Deployment", "web").spec.template.spec.topologySpreadConstraints
          .exists(c, !(c.topologyKey in ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]))
      solution: [kubectl apply -f web-right.yaml]
      also:
        - ["kubectl get deployment web -o yaml | sed s,kubernetes.io/hostname,topology.kubernetes.io/zone, | kubectl replace -f -"]
      half:
        unknown: ["kubectl get deployment web -o yaml | sed s,kubernetes.io/hostname,zone, | kubectl replace -f -"]

  - id: survive
    figures: *stateless
    controls: [zone-a, zone-b]
    do:
      speed: 12
      goal: nodes().filter(n, n.status == "NotReady").size() >= 2 && service("web").endpoints < deployment("web").replicas && answers("web")
      holds: 3s
      near:
        both: machines("worker").all(m, !m.on && !m.booting)
      solution: [power-off zone/a, wait 1m]
      also:
        - [power-off zone/b, wait 1m]
      half:
        both: [power-off zone/a, power-off zone/b]
    after: {light: [pod/web]}

  - id: order
    start: new
    lab: {scenario: default, adds: ./database.yaml}
    controls: [order]
    recall: {first: true, right: c, about: a-node-dies/told/rule}
    do:
      goal: request("http://shop.local/orders").body.contains("Mina")
      solution: [*order]
      also:
        - - kubectl exec svc/db -- psql -U shop -c "INSERT INTO orders (item, customer) VALUES ('Mug', 'Mina')"
      half:
        only-looks: ["curl http://shop.local/orders"]
    after: {light: [volumes]}

  - id: stuck
    # Saying that the new pod waits for the disk would give the diagnosis away.
    figures: &symptoms [zones web symptoms]
    controls: [power]
    predict:
      right: c
      outcomes:
        a: deployment("db").ready > 0 && request("http://shop.local/orders").body.contains("Mina")
        b: deployment("db").ready > 0 && !request("http://shop.local/orders").body.contains("Mina")
        c: deployment("db").ready == 0
    do:
      goal: '!machine("worker-1").on && machine("worker-2").on'
      near:
        other: '!machine("worker-2").on'
      solution: [power-off worker-1]
      also:
        - [power-off pod/db]
      half:
        other: [power-off worker-2]
    run:
      for: 10m
      speed: 60
      values: {pod: 'pods("db").filter(p, p.node == "worker-2")[0].name'}

  - id: why
    figures: *symptoms
    do:
      terminal: kubectl describe pod {stuck.pod} | tail -5
      prints: Multi-Attach error
    see: {right: b}
    after: {light: [worker-1]}

  - id: release
    do:
      control: terminal
      speed: 4
      draft: kubectl taint node ___ node.kubernetes.io/out-of-service:NoExecute
      goal: >-
        !machine("worker-1").on && pods("db").exists(p, p.ready && p.node == "worker-2")
        && answers("web") && request("http://shop.local/orders").body.contains("Mina")
      retry: &lost '!object("pvc", "orders").exists || has(object("pvc", "orders").metadata.deletionTimestamp)'
      near:
        lost: *lost
        key: >-
          [object("Node", "worker-1").spec.taints.map(t, t.key)].all(keys,
          "out-of-service" in keys && !("node.kubernetes.io/out-of-service" in keys))
        healthy: >-
          objects("Node").exists(n, n.metadata.name != "worker-1" && has(n.spec.taints)
          && n.spec.taints.exists(t, t.key.endsWith("out-of-service")))
        powered: machine("worker-1").on
      solution: [kubectl taint node worker-1 node.kubernetes.io/out-of-service:NoExecute]
      also:
        - [kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute]
      half:
        lost: [kubectl delete pvc orders --wait=false]
        healthy: [&taint kubectl taint node worker-2 node.kubernetes.io/out-of-service:NoExecute]
        key: [kubectl taint node worker-1 out-of-service:NoExecute]
        powered: [power-on worker-1, wait 30s]
    after: {light: [volumes]}

  - id: zone
    controls: [zone-a]
    predict:
      right: b
      outcomes:
        a: deployment("db").ready > 0
        b: deployment("db").ready == 0 && pods("db").exists(p, p.node == "")
        c: deployment("db").ready == 0 && pods("db").all(p, p.node != "")
    do:
      control: terminal
      speed: 12
      goal: >-
        !machine("worker-1").on && !machine("worker-2").on && objects("VolumeAttachment").size() == 0
        && pods("db").exists(p, p.node == "")
      near:
        key: >-
          [object("Node", "worker-2").spec.taints.map(t, t.key)].all(keys,
          "out-of-service" in keys && !("node.kubernetes.io/out-of-service" in keys))
        untainted: >-
          !machine("worker-2").on && objects("Node", "kubernetes.io/hostname=worker-2")
          .exists(n, !has(n.spec.taints) || !n.spec.taints.exists(t, t.key == "node.kubernetes.io/out-of-service"))
        running: machine("worker-2").on && deployment("db").ready == 0
      progress: [untainted, running]
      solution: [power-off zone/a, *taint, wait 90s]
      also:
        - [power-off worker-2, wait 1m, *taint]
      half:
        key: [power-off zone/a, kubectl taint node worker-2 out-of-service:NoExecute]
        untainted: [power-off zone/a]
        running: [*taint]
    after: {light: [queue, volumes]}

  - id: return
    controls: [zone-a]
    do:
      control: terminal
      speed: 8
      goal: >-
        deployment("db").ready > 0 && answers("web") && request("http://shop.local/orders").body.contains("Mina")
        && !objects("Node").exists(n, machine(n.metadata.name).on && has(n.spec.taints) && n.spec.taints.exists(t, t.key.endsWith("out-of-service")))
      retry: *lost
      near:
        lost: *lost
        leftover: >-
          deployment("db").ready > 0
          && objects("Node").exists(n, machine(n.metadata.name).on && has(n.spec.taints) && n.spec.taints.exists(t, t.key.endsWith("out-of-service")))
        tainted: >-
          node("worker-2").status == "Ready" && objects("Node", "topology.kubernetes.io/zone=a")
          .all(n, n.spec.taints.exists(t, t.key.endsWith("out-of-service")))
      progress: [leftover, tainted]
      solution: [power-on zone/a, kubectl taint node worker-1 worker-2 node.kubernetes.io/out-of-service-]
      also:
        - [power-on worker-2, kubectl taint node worker-2 node.kubernetes.io/out-of-service:NoExecute-]
      half:
        lost: [kubectl delete pvc orders --wait=false]
        leftover: [power-on zone/a, kubectl taint node worker-2 node.kubernetes.io/out-of-service-, wait 2m]
        tainted: [power-on zone/a, wait 40s]
    after: {light: [pod/web]}
    rule: {about: release/do}

  - id: your-turn
    challenge:
      speed: 4
      hints_done:
        - 'pods("db").all(p, p.node != "{dead}")'
    simplified: {}
