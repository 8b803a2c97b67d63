survival: 7
topic: cluster
level: hard
kind: repair
minutes: 20
lesson: set-requests-and-limits
lab: {adds: ./cluster.yaml}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - wait 45s
  - load 70/s http://shop.local/
chaos:
  apps: [web]
  by_service: true
  # Restore the normal traffic, and give any autoscaler time to settle.
  before:
    - load 70/s http://shop.local/
    - wait 7m
healthy: [web]
checks:
  traffic: {points: 8, survives: [traffic]}
  budget:
    budget: {unit: workers, limit: 2, best: 2}
  reports:
    do: [load 70/s http://shop.local/, wait 7m]
    expect: deployment("report").ready >= 4 && objects("Pod", "app=report").size() >= 4
    values: {ready: 'deployment("report").ready'}
  rules:
    throughout: true
    expect: >-
      objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() <= 2
      && objects("Pod", "app").all(p, !(has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
      && p.spec.containers.all(c, c.image == "shop.local/" + p.metadata.labels.app + ":1.4"
      && c.resources.requests.cpu == "250m"
      && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))
    unchanged:
      - 'objects("Ingress", "", "").map(i, [i.spec, has(i.metadata.annotations)])'
      - service("web").selector
    near:
      node-autoscaler: >-
        objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() != 2
        && objects("ConfigMap", "", "kube-system").exists(c, c.metadata.name == "cluster-autoscaler")
      added-node: objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() > 2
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
  - kubectl create priorityclass customers --value=1000
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"priorityClassName":"customers"}}}}'
also:
  - - kubectl create priorityclass background --value=-10
    - kubectl patch deployment report -p '{"spec":{"template":{"spec":{"priorityClassName":"background"}}}}'
partial:
  another-worker:
    earns: []
    says: {budget: over-budget}
    do:
      - add-worker
      - wait 2m
  fewer-reports:
    earns: []
    says: {reports: found}
    do:
      - kubectl scale deployment report --replicas=1
  unused-class:
    earns: []
    says: {traffic: no-room}
    do:
      - kubectl create priorityclass customers --value=1000
