survival: 1
topic: cluster
level: easy
kind: repair
minutes: 8
lesson: a-node-dies
lab: {adds: ./cluster.yaml}
files: [shop.yaml]
# Practice plays the former puzzle, so that everyone's costs can be compared. Assigned work gets one of these cases.
cases:
  - cause: node-selector
    web: ""
    pay: "\n      nodeSelector: {kubernetes.io/hostname: worker-2}"
    prepare: "true"
    fix: kubectl patch deployment pay -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
  - cause: affinity
    web: "\n      affinity:\n        podAffinity:\n          requiredDuringSchedulingIgnoredDuringExecution:\n\
      \            - labelSelector: {matchLabels: {app: web}}\n              topologyKey: kubernetes.io/hostname"
    pay: ""
    prepare: "true"
    # The old pods' affinity still attracts the first new ones.
    fix: >-
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"affinity":null}}}}'
      && kubectl rollout status deployment web && sleep 10 && kubectl delete pods -l app=web
  - cause: cordons
    web: ""
    pay: ""
    prepare: kubectl cordon worker-1 worker-3
    fix: kubectl uncordon worker-1 worker-3 && kubectl rollout restart deployment web
former: {cause: one-pod, web: "", pay: "", prepare: "true", fix: kubectl get pods -o wide}
setup:
  - "{prepare}"
  - kubectl apply -f shop.yaml
  - wait 45s
  - load 40/s http://shop.local/
  - load 20/s http://shop.local/pay
chaos:
  apps: [web, pay]
  by_service: true
  # Restore the normal traffic, and give any autoscaler time to settle.
  before:
    - load 40/s http://shop.local/
    - load 20/s http://shop.local/pay
    - wait 7m
healthy: [web, pay]
checks:
  node: {points: 4, survives: [node]}
  budget:
    budget: {unit: cpu, limit: 1250, best: 1000}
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
      - service("pay").selector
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
hints: [node, node, node, node, budget, budget]
solution:
  - "{fix}"
  - kubectl scale deployment pay --replicas=2
  - kubectl scale deployment web --replicas=2
also:
  - - "{fix}"
    - kubectl scale deployment pay --replicas=2
    - kubectl scale deployment web --replicas=3
partial:
  more-of-everything:
    earns: []
    says: {budget: over-budget}
    do:
      - "{fix}"
      - kubectl scale deployment web pay --replicas=4
  one-web-pod:
    earns: []
    says: {node: only-pod}
    do:
      - "{fix}"
      - kubectl scale deployment pay --replicas=2
      - kubectl scale deployment web --replicas=1
