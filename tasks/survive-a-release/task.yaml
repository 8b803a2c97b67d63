survival: 4
topic: deployment
level: medium
kind: repair
minutes: 12
lesson: probe-a-container
lab: {adds: ./cluster.yaml}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - wait 45s
  - load 50/s http://shop.local/
chaos:
  apps: [checkout]
  by_service: true
  # Restore the normal traffic, and give any autoscaler time to settle.
  before:
    - load 50/s http://shop.local/
    - wait 7m
healthy: [checkout]
checks:
  rollout: {points: 6, survives: [rollout]}
  budget:
    budget: {unit: cpu, limit: 500, best: 250}
  rules:
    throughout: true
    expect: >-
      objects("Pod", "app").all(p, !(has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
      && p.spec.containers.all(c, c.image == "shop.local/" + p.metadata.labels.app + ":1.4"
      && c.resources.requests.cpu == "250m"
      && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == "325m"))
    unchanged:
      - 'objects("Ingress", "", "").map(i, [i.spec, i.metadata.annotations])'
      - service("checkout").selector
      - objects("Node").map(n, n.metadata.name)
    near:
      node-autoscaler: >-
        objects("Node").filter(n, n.metadata.name.startsWith("worker-")).size() != 2
        && objects("ConfigMap", "", "kube-system").exists(c, c.metadata.name == "cluster-autoscaler")
      added-node: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "worker-1", "worker-2"])).size() > 0
      removed-node: >-
        ["cp-1", "worker-1", "worker-2"]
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
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "worker-1", "worker-2"]))[0]
      remove: >-
        objects("Node").map(n, n.metadata.name)
        .filter(n, !(n in ["entry-1", "entry-2", "cp-1", "worker-1", "worker-2"]))
        .map(n, (n.startsWith("cp-") ? "remove-control-plane " : "remove-worker ") + n)[0]
      removed: >-
        ["cp-1", "worker-1", "worker-2"]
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
    cat > patch.yaml <<EOF
    spec:
      template:
        spec:
          containers:
            - name: checkout
              readinessProbe:
                httpGet: {path: /ready, port: 8080}
              lifecycle:
                preStop:
                  sleep: {seconds: 5}
    EOF
    kubectl patch deployment checkout --patch-file=patch.yaml
  - kubectl scale deployment checkout --replicas=1
also:
  - - kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","startupProbe":{"tcpSocket":{"port":8080},"failureThreshold":9},"lifecycle":{"preStop":{"exec":{"command":["sleep","5"]}}}}]}}}}'
partial:
  only-a-probe:
    earns: []
    says: {rollout: stopping}
    do:
      - kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","readinessProbe":{"tcpSocket":{"port":8080}}}]}}}}'
  more-replicas:
    earns: []
    says: {rollout: starting}
    do:
      - kubectl scale deployment checkout --replicas=4
