topic: cluster
level: easy
kind: build
minutes: 4
lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
choices:
  app: [search, stock, tickets]
cases:
  - {need: "2", most: "3"}
  - {need: "3", most: "4"}
files: [app.yaml]
setup: [kubectl apply -f app.yaml]
healthy: ["{app}"]
checks:
  available:
    points: 4
    # No replacement can start, so only the budget decides how many pods are left.
    do:
      - kubectl cordon -l kubernetes.io/hostname
      - kubectl drain -l kubernetes.io/hostname --pod-selector=service={app} --timeout=6s
      - wait 2s
    expect: deployment("{app}").ready >= {need}
    within: 1s
    near:
      missing: objects("pdb").size() == 0
      unmatched: objects("pdb").all(b, b.status.expectedPods == 0)
    values: {ready: 'deployment("{app}").ready'}
  finishes:
    do:
      - >-
        for node in worker-1 worker-2; do
        kubectl drain $node --pod-selector=service={app} --timeout=90s || break; kubectl uncordon $node; done
    expect: '!node("worker-1").cordoned && !node("worker-2").cordoned'
    within: 1s
    near:
      overlap: objects("pdb").filter(b, b.status.expectedPods > 0).size() > 1
      no-room: pods("{app}").exists(p, p.node == "")
  cost:
    expect: deployment("{app}").replicas <= {most} && object("Deployment", "{app}").spec.selector.matchLabels.service == "{app}"
    within: 1s
result:
  checks: [available]
  measure: deployment("{app}").ready
  better: higher
solution:
  - &spare kubectl scale deployment {app} --replicas={most}
  - &budget |
    kubectl apply -f - <<EOF
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: {app}
    spec:
      minAvailable: {need}
      selector:
        matchLabels: {service: {app}}
    EOF
also:
  - [*spare, "kubectl create pdb one-at-a-time --selector=service={app} --max-unavailable=1"]
partial:
  nothing-to-spare:
    earns: []
    do: [*budget]
  wrong-label:
    earns: []
    says: {available: unmatched}
    do: [*spare, "kubectl create pdb {app} --selector=app={app} --min-available={need}"]
