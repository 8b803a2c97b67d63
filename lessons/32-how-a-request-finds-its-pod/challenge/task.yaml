topic: networking
level: easy
kind: repair
minutes: 4
lab: {scenario: default, adds: ./lab.yaml}
cases:
  - {node: worker-2, stuck: report, other: web}
  - {node: worker-1, stuck: web, other: report}
choices:
  app: [gift, deal, news]
files: [service.yaml]
# One worker's rule freezes on the old pods. The other follows the wrong selector, and refuses calls.
setup:
  - kubectl apply -f service.yaml
  - kubectl set selector service {app} app={app}
  - wait 5s
  - kubectl label node {node} proxy=off
  - wait 10s
  - kubectl delete pod -l app={app}
  - kubectl apply -f service.yaml
  - wait 10s
healthy: ["{app}", web, report]
checks:
  calls:
    points: 1
    do: [wait 5s]
    expect: &both >-
      ["web", "report"].all(c, curl(c, "-H Connection:close http://{app}/?[1-4]").filter(p, p.startsWith("{app}-")).size() == 4)
    within: 1s
    near:
      missing: '!service("{app}").exists'
      dns: service("kube-system/kube-dns").endpoints == 0
      both: service("{app}").endpoints == 0 && !pods("kube-system/kube-proxy").exists(p, p.node == "{node}")
      empty: service("{app}").endpoints == 0
      other-proxy: pods("kube-system/kube-proxy").exists(p, p.node == "{node}") && pods("kube-system/kube-proxy").size() < nodes().size()
      stale: '!pods("kube-system/kube-proxy").exists(p, p.node == "{node}")'
      port: object("Service", "{app}").spec.ports.exists(p, p.port != 80 || p.targetPort != 8080)
  replaced:
    points: 1
    do: ["kubectl delete pods -l 'app notin (web,report)'", wait 20s]
    expect: *both
    within: 1s
    near:
      empty: service("{app}").endpoints == 0
      stale: pods("kube-system/kube-proxy").size() < nodes().size()
  workers:
    expect: >-
      pods("web").exists(p, p.node == "worker-1" && p.ready) && pods("report").exists(p, p.node == "worker-2" && p.ready)
    within: 10s
result:
  checks: [calls]
  measure: >-
    ["web", "report"].map(c, curl(c, "-H Connection:close http://{app}/?[1-10]").filter(p, p.startsWith("{app}-")).size())
  better: higher
solution:
  - &edit "sed -i 's/app: {app}-old/app: {app}/' service.yaml"
  - &apply kubectl apply -f service.yaml
  - &proxy kubectl label node {node} proxy-
also:
  - - kubectl label node {node} proxy=on --overwrite
    - &select kubectl set selector service {app} app={app}
partial:
  restarts:
    earns: []
    do: ["kubectl rollout restart deployment {app} web report"]
    says: {calls: both, replaced: empty}
  only-the-selector:
    earns: []
    do: [*edit, *apply]
    says: {calls: stale, replaced: stale}
  only-the-proxy:
    earns: []
    do: [*proxy]
    says: {calls: empty}
  relabeled-pods:
    earns: [calls]
    do: [*proxy, "kubectl label pods -l app={app} app={app}-old --overwrite"]
  other-port:
    earns: []
    do: [*proxy, *edit, "sed -i 's/8080/80/' service.yaml", *apply]
    says: {calls: port}
  no-service:
    earns: []
    do: [*proxy, "kubectl delete service {app}"]
    says: {calls: missing}
  no-dns:
    earns: []
    do: [*proxy, *select, kubectl scale deployment coredns -n kube-system --replicas=0]
    says: {calls: dns}
  moved-the-label:
    earns: []
    do: [*select, "kubectl label nodes -l '!proxy' proxy=off", *proxy, wait 10s, "kubectl delete pod -l app={app}"]
    says: {calls: other-proxy}
  moved-the-caller:
    earns: []
    do:
      - *select
      - kubectl cordon {node}
      - kubectl patch deployment {stuck} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
    says: {workers: found}
