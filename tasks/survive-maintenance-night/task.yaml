survival: 5
topic: cluster
level: medium
kind: repair
minutes: 12
lesson: drain-a-node
lab: {adds: ./cluster.yaml}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - wait 2m
  - load 50/s http://shop.local/
chaos:
  apps: [search]
  by_service: true
  reboots: true
  # Restore the normal traffic, and give any autoscaler time to settle.
  before:
    - load 50/s http://shop.local/
    - wait 7m
healthy: [search]
checks:
  drain: {points: 6, survives: [drain]}
  budget:
    budget: {unit: cpu, limit: 750, best: 500}
  rules:
    throughout: true
    expect: >-
      objects("Pod", "app").all(p, !(has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
      && p.spec.containers.all(c, c.image == "shop.local/" + p.metadata.labels.app + ":1.4"
      && c.resources.requests.cpu == "250m"
      && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))
    unchanged:
      - 'objects("Ingress", "", "").map(i, [i.spec, has(i.metadata.annotations)])'
      - service("search").selector
      - objects("Node").map(n, n.metadata.name)
    near:
      node-autoscaler: >-
        objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() != 3
        && objects("ConfigMap", "", "kube-system").exists(c, c.metadata.name == "cluster-autoscaler")
      added-node: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "worker-1", "worker-2", "worker-3"])).size() > 0
      removed-node: >-
        ["cp-1", "worker-1", "worker-2", "worker-3"]
        .filter(name, !(name in objects("Node").map(n, n.metadata.name))).size() > 0
      image: >-
        objects("Pod", "app").exists(p, p.spec.containers.exists(c,
        c.image != "shop.local/" + p.metadata.labels.app + ":1.4"))
      cpu: >-
        objects("Pod", "app").exists(p, !p.spec.containers.all(c, has(c.resources) && has(c.resources.requests)
        && has(c.resources.requests.cpu) && c.resources.requests.cpu == "250m"
        && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))
      control-plane: objects("Pod", "app").exists(p, has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
      changed: "true"
    values:
      added: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "worker-1", "worker-2", "worker-3"]))[0]
      remove: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "worker-1", "worker-2", "worker-3"]))
        .map(n, (n.startsWith("cp-") ? "remove-control-plane " : "remove-worker ") + n)[0]
      removed: >-
        ["cp-1", "worker-1", "worker-2", "worker-3"]
        .filter(name, !(name in objects("Node").map(n, n.metadata.name)))[0]
      pod: >-
        objects("Pod", "app").filter(p, p.spec.containers.exists(c,
        c.image != "shop.local/" + p.metadata.labels.app + ":1.4"))[0].metadata.name
      image: >-
        "shop.local/" + objects("Pod", "app").filter(p, p.spec.containers.exists(c,
        c.image != "shop.local/" + p.metadata.labels.app + ":1.4"))[0].metadata.labels.app + ":1.4"
      resized: >-
        objects("Pod", "app").filter(p, !p.spec.containers.all(c, has(c.resources) && has(c.resources.requests)
        && has(c.resources.requests.cpu) && c.resources.requests.cpu == "250m"
        && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))[0].metadata.labels.app
solution:
  - kubectl create poddisruptionbudget search --selector=app=search --max-unavailable=1
  - kubectl scale deployment search --replicas=2
also:
  - - kubectl create poddisruptionbudget search --selector=app=search --min-available=2
partial:
  nothing-may-stop:
    earns: []
    says: {drain: strict-budget}
    do:
      - kubectl create poddisruptionbudget search --selector=app=search --min-available=3
  more-replicas:
    earns: []
    says: {drain: no-budget}
    do:
      - kubectl scale deployment search --replicas=6
