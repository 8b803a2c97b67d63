topic: deployment
level: easy
kind: build
minutes: 5
lab: {scenario: default, adds: ./shop.yaml, control_plane: 1}
# A pod reaches 100% at 80 requests per second, so no budget allows a 50% target.
cases:
  - {sale: "360", budget: "7", best: "16"}
  - {sale: "300", budget: "6", best: "15"}
# The pods have no CPU limit, so they only fail at the peak because they share one worker.
setup:
  - kubectl cordon worker-2 worker-3 worker-4
  - kubectl apply -f web.yaml
  - kubectl scale deployment web --replicas=4
  - wait 5s
  - kubectl uncordon worker-2 worker-3 worker-4
files: [web.yaml]
healthy: [web]
checks:
  size:
    points: 1
    expect: pods("web").size() > 0 && pods("web").all(p, p.reserved == 400)
    within: 1s
    near:
      no-request: &unmeasured pods("web").all(p, p.reserved == 0)
  night:
    points: 1
    do: [load 40/s http://shop.local/, wait 7m]
    expect: deployment("web").replicas <= 2 && answers("web")
    within: 1s
    near:
      no-request: *unmeasured
      fixed: &fixed objects("hpa").size() == 0
      several: &several objects("hpa").size() > 1
    values: &values {count: 'deployment("web").replicas', used: 'pods("web")[0].used'}
  sale:
    points: 1
    do: ["load {sale}/s http://shop.local/", wait 7m]
    expect: deployment("web").replicas <= {budget} && answers("web") && pods("web").all(p, p.reserved > 0 && p.used < 90)
    within: 1s
    near:
      no-request: *unmeasured
      costly: deployment("web").replicas > {budget}
    values: *values
  peak:
    points: 1
    do: [load 600/s http://shop.local/, wait 3m]
    expect: answers("web") && pods("web").all(p, p.reserved > 0 && p.used < 90)
    within: 1s
    near:
      no-request: *unmeasured
      fixed: *fixed
      several: *several
      capped: objects("hpa").exists(a, a.spec.maxReplicas == deployment("web").replicas)
    values: *values
result:
  checks: [peak]
  measure: failed("shop.local/")
tradeoff:
  checks: [night, sale, peak]
  measure: deployment("web").replicas
  best: "{best}"
solution:
  - &request kubectl set resources deployment web --requests=cpu=400m
  - kubectl autoscale deployment web --cpu=75% --min=2 --max=12
also:
  - [kubectl autoscale deployment web --cpu=80% --min=1 --max=9, "sed -i 's/memory: 256Mi/cpu: 0.4/' web.yaml", kubectl apply -f web.yaml]
partial:
  no-request:
    earns: []
    do: [kubectl autoscale deployment web --cpu=75% --min=2 --max=12]
    says: {size: no-request, night: no-request}
  the-lessons-numbers:
    earns: [size, peak]
    do: [*request, kubectl autoscale deployment web --cpu=50% --min=4 --max=10]
    says: {sale: costly}
  a-low-maximum:
    earns: [size, night, sale]
    do: [*request, "kubectl autoscale deployment web --cpu=50% --min=2 --max={budget}"]
    says: {peak: capped}
  many-fixed-pods:
    earns: [size, peak]
    do: [*request, kubectl scale deployment web --replicas=10]
    says: {night: fixed}
