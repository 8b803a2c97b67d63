survival: 8
topic: cluster
level: hard
kind: repair
minutes: 20
lesson: it-scales-itself
lab: {adds: ./cluster.yaml}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - wait 45s
  - load 80/s http://shop.local/pay
chaos:
  apps: [pay]
  by_service: true
  # Restore the normal traffic, and give any autoscaler time to settle.
  before:
    - load 80/s http://shop.local/pay
    - wait 7m
  during:
    - load 400/s http://shop.local/pay --ramp=5m
    - wait 7m
    - kubectl rollout restart deployment,statefulset,daemonset
    - wait 5s
healthy: [pay]
checks:
  zone: {points: 8, survives: [zone]}
  budget:
    budget: {unit: cpu, limit: 1000, best: 750}
  rules:
    throughout: true
    expect: >-
      objects("Pod", "app").all(p, !(has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
      && p.spec.containers.all(c, c.image == "shop.local/" + p.metadata.labels.app + ":1.4"
      && c.resources.requests.cpu == "250m"
      && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))
    unchanged:
      - 'objects("Ingress", "", "").map(i, [i.spec, has(i.metadata.annotations)])'
      - service("pay").selector
      - objects("Node").map(n, n.metadata.name)
    near:
      node-autoscaler: >-
        objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() != 3
        && objects("ConfigMap", "", "kube-system").exists(c, c.metadata.name == "cluster-autoscaler")
      added-node: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3"])).size() > 0
      removed-node: >-
        ["cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3"]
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
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3"]))[0]
      remove: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3"]))
        .map(n, (n.startsWith("cp-") ? "remove-control-plane " : "remove-worker ") + n)[0]
      removed: >-
        ["cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3"]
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
  - |
    sed -i 's/averageUtilization: .*[0-9%]/averageUtilization: 60/' shop.yaml
    sed -i 's/maxUnavailable: .*[0-9%]/maxUnavailable: 0/' shop.yaml
    kubectl apply -f shop.yaml
also:
  - - |
      sed -i 's/averageUtilization: .*[0-9%]/averageUtilization: 45/' shop.yaml
      sed -i 's/maxUnavailable: .*[0-9%]/maxUnavailable: 1/' shop.yaml
      kubectl apply -f shop.yaml
partial:
  no-headroom:
    earns: []
    says: {zone: overloaded}
    do:
      - |
        sed -i 's/maxUnavailable: .*[0-9%]/maxUnavailable: 0/' shop.yaml
        kubectl apply -f shop.yaml
  hasty-rollout:
    earns: []
    says: {zone: overloaded}
    do:
      - |
        sed -i 's/averageUtilization: .*[0-9%]/averageUtilization: 60/' shop.yaml
        kubectl apply -f shop.yaml
  always-at-peak:
    earns: []
    says: {budget: over-budget}
    do:
      - |
        sed -i 's/minReplicas: .*[0-9%]/minReplicas: 12/' shop.yaml
        kubectl apply -f shop.yaml
