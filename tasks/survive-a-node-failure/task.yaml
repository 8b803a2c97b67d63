topic: cluster
level: hard
kind: build
minutes: 12
lesson: a-node-dies
choices:
  app: [search, seats, offers, calendar]
  node: [worker-1, worker-2, worker-3, worker-4]
cases:
  - {replicas: "2"}
  - {replicas: "3"}
# The app is in the default namespace, because that's where `power-off pod/NAME` looks.
setup:
  - kubectl apply -f setup.yaml
healthy: ["{app}"]
checks:
  serving:
    points: 2
    # With ready pods on two nodes, any one node can fail.
    given: &on-two-nodes >-
      deployment("{app}").replicas == {replicas} && deployment("{app}").ready == {replicas}
      && pods("{app}").exists(p, p.ready && pods("{app}").exists(q, q.ready && q.node != p.node))
    do:
      - >-
        kubectl run grader-client --image=curlimages/curl:8.10.1
        --overrides='{"spec":{"nodeName":"cp-1"}}' --command -- sleep infinity
      - power-off pod/{app}
      - wait 60s
    expect: request("http://{app}", "grader-client").pod.startsWith("{app}-")
    within: 15s
    holds: 10s
    near:
      replicas: &wrong-count deployment("{app}").replicas != {replicas}
      one-node: &one-node pods("{app}").all(p, p.node == pods("{app}")[0].node)
    values:
      code: request("http://{app}", "grader-client").code
      count: deployment("{app}").replicas
  spread:
    points: 3
    given: *on-two-nodes
    # Only one node accepts pods while they're replaced, so a mere preference puts them all there.
    do:
      - node=$(kubectl get pods -l app={app} -o jsonpath='{.items[0].spec.nodeName}')
      - kubectl cordon -l "kubernetes.io/hostname!=$node"
      - kubectl delete pods -l app={app}
      - wait 15s
      - kubectl uncordon -l kubernetes.io/hostname
    expect: *on-two-nodes
    within: 45s
    near:
      replicas: *wrong-count
      one-node: *one-node
    values:
      nodes: pods("{app}").filter(p, p.ready).map(p, p.node)
      count: deployment("{app}").replicas
  recovery:
    points: 3
    given: deployment("{app}").replicas == {replicas} && deployment("{app}").ready == {replicas}
    do:
      - power-off pod/{app}
    expect: pods("{app}").filter(p, p.ready && machine(p.node).on).size() >= {replicas}
    within: 2m
    near:
      replicas: *wrong-count
      pending: pods("{app}").exists(p, p.node == "")
      not-evicted: pods("{app}").exists(p, !machine(p.node).on && p.status != "Terminating")
    values:
      ready: pods("{app}").filter(p, p.ready && machine(p.node).on).size()
      count: deployment("{app}").replicas
  kept:
    unchanged:
      - deployment("{app}").image
      - service("{app}").selector
    near:
      changed: "true"
solution:
  - kubectl get deployment {app} -o yaml
  - |
    cat > patch.yaml <<EOF
    spec:
      replicas: {replicas}
      template:
        spec:
          nodeSelector: null
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels:
                  app: {app}
              matchLabelKeys: [pod-template-hash]
          tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 30
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 30
    EOF
  - kubectl patch deployment {app} --patch-file=patch.yaml
  - kubectl rollout status deployment/{app}
  - kubectl get pods -o wide
also:
  - - >-
      kubectl patch deployment {app} -p '{"spec":{"replicas":{replicas},"template":{"spec":{"nodeSelector":null,
      "affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[
      {"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"{app}"}}}]}},
      "tolerations":[{"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":45}]}}}}'
  - - >-
      kubectl patch deployment {app} -p '{"spec":{"replicas":{replicas},"template":{"spec":{"nodeSelector":null,
      "topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone",
      "whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"{app}"}}}],
      "tolerations":[{"operator":"Exists","effect":"NoExecute","tolerationSeconds":0}]}}}}'
partial:
  only-a-preference:
    earns: [serving]
    do:
      - >-
        kubectl patch deployment {app} -p '{"spec":{"replicas":{replicas},"template":{"spec":{"nodeSelector":null,
        "affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,
        "podAffinityTerm":{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"{app}"}}}}]}}}}}}'
  still-pinned:
    earns: []
    do:
      - kubectl scale deployment {app} --replicas={replicas}
  spare-replicas:
    earns: []
    do:
      - kubectl patch deployment {app} -p '{"spec":{"replicas":5,"template":{"spec":{"nodeSelector":null}}}}'
