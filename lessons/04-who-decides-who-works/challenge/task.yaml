topic: cluster
level: easy
kind: repair
minutes: 4
lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
# One pod on each worker never works.
cases:
  - {cores: "3", total: "3000", size: 1500m, count: "2", web: "worker-1, worker-1, worker-1, worker-1, worker-2, worker-2"}
  - {cores: "3.6", total: "3600", size: 1800m, count: "2", web: "worker-2, worker-3, worker-3, worker-3, worker-3, worker-3"}
  - {cores: "3", total: "3000", size: "1", count: "3", web: "worker-1, worker-1, worker-1, worker-1, worker-3, worker-3"}
setup:
  - kubectl scale deployment search --replicas=1
healthy: [search, web, cart, pay]
checks:
  # Replacing the pods lets a replay show the scheduler fitting them into the gaps.
  enough:
    points: 1
    do: &reschedule [kubectl delete pod -l app=search, wait 45s]
    expect: >-
      pods("search").exists(p, p.reserved * pods("search").filter(q, q.ready && q.reserved >= p.reserved).size() >= {total})
    within: 5s
    near:
      none: '!pods("search").exists(p, p.ready)'
    values: {running: 'pods("search").filter(p, p.ready).size()'}
  placed:
    points: 1
    do: *reschedule
    expect: pods("search").all(p, p.node.startsWith("worker-"))
    within: 5s
    values: {waiting: 'pods("search").filter(p, !p.node.startsWith("worker-")).size()'}
  few:
    expect: pods("search").size() <= 4
    within: 1s
    values: {pods: 'pods("search").size()'}
  shop:
    unchanged:
      - machines("worker").size()
      - '["web", "cart", "pay"].map(app, pods(app).filter(p, p.ready).map(p, p.reserved))'
    near:
      rented: machines("worker").size() > 3
result:
  checks: [enough]
  measure: pods("search").filter(p, p.ready).map(p, p.reserved)
  unit: millicores
  better: higher
solution:
  - kubectl set resources deployment search --requests=cpu={size}
  - kubectl scale deployment search --replicas={count}
also:
  - [kubectl scale deployment search --replicas=0, "kubectl set resources deployment search --requests=cpu={size}", wait 10s, "kubectl scale deployment search --replicas={count}"]
partial:
  one-on-each-worker:
    earns: []
    do: [kubectl set resources deployment search --requests=cpu=1200m, kubectl scale deployment search --replicas=3]
  only-smaller:
    earns: [placed]
    do: [kubectl set resources deployment search --requests=cpu=1500m]
  another-worker:
    earns: []
    do: [add-worker]
    says: {shop: rented}
