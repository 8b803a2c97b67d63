survival: 6
topic: cluster
level: medium
kind: repair
minutes: 12
lesson: place-pods-on-nodes
lab: {adds: ./cluster.yaml}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - wait 45s
  - load 250/s http://shop.local/
chaos:
  apps: [web]
  by_service: true
  # Restore the normal traffic, and give any autoscaler time to settle.
  before:
    - load 250/s http://shop.local/
    - kubectl rollout restart deployment,statefulset,daemonset
    - wait 7m
healthy: [web]
checks:
  zone: {points: 6, survives: [zone]}
  budget:
    budget: {unit: cpu, limit: 1750, best: 1500}
  rules:
    throughout: true
    expect: >-
      objects("Pod", "app").all(p, !(has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
      && p.spec.containers.all(c, c.image == "shop.local/" + p.metadata.labels.app + ":1.4"
      && c.resources.requests.cpu == "250m"
      && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))
    unchanged:
      - 'objects("Ingress", "", "").map(i, [i.spec, has(i.metadata.annotations)])'
      - service("web").selector
      - objects("Node").map(n, n.metadata.name)
    near:
      node-autoscaler: >-
        objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() != 6
        && objects("ConfigMap", "", "kube-system").exists(c, c.metadata.name == "cluster-autoscaler")
      added-node: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5", "worker-6"])).size() > 0
      removed-node: >-
        ["cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5", "worker-6"]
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
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5", "worker-6"]))[0]
      remove: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5", "worker-6"]))
        .map(n, (n.startsWith("cp-") ? "remove-control-plane " : "remove-worker ") + n)[0]
      removed: >-
        ["cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5", "worker-6"]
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
  - &by-zone sed -i 's|kubernetes.io/hostname|topology.kubernetes.io/zone|' shop.yaml
  - kubectl apply -f shop.yaml
also:
  - - *by-zone
    - kubectl apply -f shop.yaml
    - kubectl scale deployment web --replicas=7
partial:
  double-everything:
    earns: []
    says: {budget: over-budget}
    do:
      - kubectl scale deployment web --replicas=12
  one-spare-pod:
    earns: []
    says: {zone: overloaded}
    do:
      - *by-zone
      - kubectl apply -f shop.yaml
      - kubectl scale deployment web --replicas=5
