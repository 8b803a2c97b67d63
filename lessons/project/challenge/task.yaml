topic: deployment
level: medium
kind: build
minutes: 10
lab: {scenario: default, adds: ./cluster.yaml}
# At its CPU limit of 325m, a pod handles about 65 requests per second.
cases:
  - {peak: "240", budget: "1000"}
  - {peak: "200", budget: "750"}
choices:
  code: [OPEN10, NIGHT20, HELLO30]
# This stands in for the first three milestones, for a learner whose earlier lab is gone.
setup:
  - docker build -t shop.local/shop:1 .
  - docker push shop.local/shop:1
  - kubectl create deployment shop --image=shop.local/shop:1 --replicas=0
  - kubectl set resources deployment shop --requests=cpu=250m --limits=cpu=325m
  - kubectl scale deployment shop --replicas=3
  - kubectl rollout status deployment/shop
  - kubectl expose deployment shop --port=80 --target-port=8080
  - kubectl create ingress shop --rule='shop.local/*=shop:80'
  - load 40/s http://shop.local/
files: [shop.py]
healthy: [shop]
may_break:
  published shop: The learner chooses the shop's routes.
  deleted: The learner built this cluster, and may tidy it up.
  replicas: The budget may need fewer pods.
  autoscaler: A fixed size may be enough.
checks:
  coupon:
    points: 1
    expect: >-
      pods("shop").all(p, pushed_page(p.image, 8080).contains("{code}"))
      && request("http://shop.local/").body.contains("{code}")
    within: 10s
    near:
      offline: request("http://shop.local/").code != 200
      unpushed: '!pushed(deployment("shop").image)'
      broken: pushed_page(deployment("shop").image, 8080) == ""
      same-tag: pushed_page(deployment("shop").image, 8080).contains("{code}")
      not-released: home_page("shop.py", 8080).contains("{code}")
    values: {image: 'deployment("shop").image', status: 'request("http://shop.local/").code'}
  # Both of these start with a quiet evening, which lets an autoscaler shrink to its minimum.
  cost:
    before: &evening [load 40/s http://shop.local/, wait 6m]
    expect: >-
      answers("shop.local/") && pods("shop").all(p, p.reserved > 0 && p.reserved * pods("shop").size() <= {budget}
      && p.limit > 0 && p.limit * 10 <= p.reserved * 13)
    within: 1s
    near:
      offline: &offline answered("shop.local/") == 0
      no-request: pods("shop").exists(p, p.reserved == 0)
      limit: pods("shop").exists(p, p.limit == 0 || p.limit * 10 > p.reserved * 13)
    values: {count: 'pods("shop").size()', each: 'pods("shop")[0].reserved'}
  night:
    points: 1
    before: *evening
    do:
      - power-off pod/shop
      - load {peak}/s http://shop.local/ --ramp=2m
      - wait 3m
    expect: answers("shop.local/") && failed("shop.local/") < 300
    within: 1s
    near:
      offline: *offline
      bunched: >-
        objects("HorizontalPodAutoscaler").size() > 0
        && pods("shop").filter(p, p.node != "" && !machine(p.node).on && p.age > 300).size() * 2 > pods("shop").filter(p, p.age > 300).size()
        && pods("shop").filter(p, p.age > 300).size() > 1
      one-node: pods("shop").all(p, !machine(p.node).on)
      small: pods("shop").exists(p, p.reserved > 0 && p.reserved < 250 && p.reserved * pods("shop").filter(q, q.ready && machine(q.node).on).size() < 4 * {peak})
      fixed: objects("HorizontalPodAutoscaler").size() == 0
      capped: objects("HorizontalPodAutoscaler").exists(a, autoscaler(a.metadata.name).limited == "TooManyReplicas") && !answers("shop.local/")
    values:
      lost: failed("shop.local/")
      each: pods("shop")[0].reserved
      left: pods("shop").filter(p, p.ready && machine(p.node).on).size()
result:
  checks: [night]
  measure: failed("shop.local/")
tradeoff:
  checks: [night]
  measure: pods("shop").filter(p, p.node != "" && machine(p.node).on).map(p, p.reserved)
  unit: millicores
  best: 1000
solution:
  - &edit sed -i 's|</h1>|</h1><p>Use code {code}</p>|' shop.py
  - &release |-
    docker build -t shop.local/shop:2 .
    docker push shop.local/shop:2
    kubectl set image deployment/shop shop=shop.local/shop:2
    kubectl rollout status deployment/shop
  - &scale kubectl autoscale deployment shop --cpu=50% --min=3 --max=10
also:
  - [*edit, *release, kubectl autoscale deployment shop --cpu=30% --min=3 --max=5]
partial:
  only-the-file:
    earns: [night]
    do: [*edit, *scale]
    says: {coupon: not-released}
  the-same-tag:
    earns: [night]
    do: [*edit, docker build -t shop.local/shop:1 ., docker push shop.local/shop:1, *scale]
    says: {coupon: same-tag}
  no-spare-pod:
    earns: [coupon]
    do: [*edit, *release, kubectl autoscale deployment shop --cpu=80% --min=1 --max=10]
    says: {night: one-node}
  many-small-pods:
    earns: [coupon]
    do: [*edit, *release, kubectl set resources deployment shop --requests=cpu=125m --limits=cpu=162m, kubectl scale deployment shop --replicas=6]
    says: {night: small}
  all-on-one-worker:
    earns: [coupon]
    do: [*edit, *release, kubectl cordon worker-2 worker-3, kubectl delete pods -l app=shop, wait 30s, kubectl uncordon worker-2 worker-3, *scale]
    says: {night: bunched}
  high-limit:
    earns: []
    do: [*edit, *release, kubectl set resources deployment shop --limits=cpu=2]
    says: {cost: limit}
  many-pods:
    earns: []
    do: [*edit, *release, kubectl scale deployment shop --replicas=9]
    says: {cost: found}
  as-many-as-the-budget-allows:
    earns: [coupon]
    do: [*edit, *release, "kubectl scale deployment shop --replicas=$(({budget} / 250))"]
    says: {night: fixed}
