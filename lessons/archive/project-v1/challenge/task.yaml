topic: deployment
level: medium
kind: build
minutes: 20
lab: {scenario: default, adds: ./cluster.yaml}
# A pod that requests 250m of CPU handles about 65 requests per second.
cases:
  - {peak: "240", budget: "1000"}
  - {peak: "200", budget: "750"}
checks:
  image:
    points: 1
    expect: pushed(deployment("shop").image) && deployment("shop").ready > 0 && pods("shop").all(p, pushed(p.image))
    within: 10s
    near:
      unpushed: deployment("shop").exists && !pushed(deployment("shop").image)
      crashing: pods("shop").exists(p, p.restarts > 0)
    values: {image: 'deployment("shop").image', ready: 'deployment("shop").ready'}
  online:
    points: 1
    do: [load 40/s http://shop.local/, wait 5s]
    expect: answers("shop.local/") && request("http://shop.local/").pod.startsWith("shop-")
    within: 5s
    near:
      no-ingress: objects("Ingress").size() == 0
      no-rule: request("http://shop.local/").code == 404
      no-endpoints: request("http://shop.local/").code == 503
      wrong-port: request("http://shop.local/").code == 502
    values: {code: 'request("http://shop.local/").code'}
  # Both of these start with a quiet evening, which lets an autoscaler shrink to its minimum.
  night:
    points: 1
    do:
      - load 40/s http://shop.local/
      - wait 6m
      - power-off pod/shop
      - load {peak}/s http://shop.local/ --ramp=2m
      - wait 3m
    expect: answers("shop.local/") && failed("shop.local/") < 300
    within: 1s
    near:
      offline: &offline answered("shop.local/") == 0
      one-node: pods("shop").all(p, !machine(p.node).on)
    values:
      lost: failed("shop.local/")
      left: pods("shop").filter(p, p.ready && machine(p.node).on).size()
  cost:
    points: 1
    do: [load 40/s http://shop.local/, wait 6m]
    expect: answers("shop.local/") && pods("shop").all(p, p.reserved > 0 && p.reserved * pods("shop").size() <= {budget})
    within: 1s
    near:
      offline: *offline
      no-request: pods("shop").exists(p, p.reserved == 0)
    values: {count: 'pods("shop").size()', each: 'pods("shop")[0].reserved'}
  chaos:
    points: 1
    expect: request("http://shop.local/").pod.startsWith("shop-")
    within: 5s
    near: {offline: "true"}
    survives: [node, traffic]
chaos:
  apps: [shop]
  before: [load 40/s http://shop.local/, wait 6m]
  # The first course does not teach readiness probes, so a new pod may refuse requests while it starts.
  outages: {shop: 10s}
solution:
  - &online |
    docker build -t shop.local/shop:1 .
    docker push shop.local/shop:1
    kubectl create deployment shop --image=shop.local/shop:1
    kubectl set resources deployment shop --requests=cpu=250m
    kubectl rollout status deployment/shop
    kubectl expose deployment shop --port=80 --target-port=8080
    kubectl create ingress shop --rule='shop.local/*=shop:80'
  - kubectl autoscale deployment shop --cpu=50% --min=3 --max=10
also:
  - [*online, kubectl autoscale deployment shop --cpu=30% --min=3 --max=12]
partial:
  one-pod:
    earns: [image, online, cost]
    do: [*online]
    says: {night: one-node, chaos: only-pod}
  many-pods:
    earns: [image, online, night, chaos]
    do: [*online, kubectl scale deployment shop --replicas=9]
  as-many-as-the-budget-allows:
    earns: [image, online, cost, chaos]
    do: [*online, "kubectl scale deployment shop --replicas=$(({budget} / 250))"]
