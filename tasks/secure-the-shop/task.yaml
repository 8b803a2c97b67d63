topic: configuration
level: hard
kind: build
minutes: 20
lesson: pod-security
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Programmed gateway/shop --timeout=2m
  - point-dns shop.local shop
  - wait 10s
healthy: [web, web-next, pay, db]
may_break:
  granted ci default get|list|watch|patch|update deployments: The pipeline releases and scales them.
hints: [restricted, restricted, restricted, report, token, pipeline, pipeline]
checks:
  applies:
    do:
      - kubectl apply -f shop.yaml 2> errors.txt && echo yes > applied.txt
    expect: file("applied.txt") != ""
    within: 1s
    near:
      empty: file("errors.txt").contains("no objects")
      rejected: "true"
    values:
      error: file("errors.txt")
  restricted:
    points: 3
    do:
      - kubectl run intruder --image=busybox:1.36 --dry-run=server > intruder.txt 2>&1
      - kubectl delete pods --all --wait=false
      - wait 45s
    expect: >-
      file("intruder.txt").contains("forbidden") && file("intruder.txt").contains("restricted")
      && ["web", "web-next", "pay", "db"].all(app, pods(app).exists(p, p.ready))
      && request("http://shop.local/").code == 200 && request("http://shop.local/orders").code == 200
    near:
      unenforced: '!(file("intruder.txt").contains("forbidden") && file("intruder.txt").contains("restricted"))'
      refused: '["web", "web-next", "pay", "db"].exists(app, pods(app).size() == 0)'
    values:
      refused: '["web", "web-next", "pay", "db"].filter(app, pods(app).size() == 0)'
      unready: '["web", "web-next", "pay", "db"].filter(app, !pods(app).exists(p, p.ready))'
  report:
    points: 1
    given: request("http://shop.local/orders").code == 200
    do:
      - curl -s -d 'item=mug&name=Mina' shop.local/orders
      - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite
      - kubectl create job trial --from=cronjob/report
    expect: object("Job", "trial").status.succeeded > 0
    near:
      refused: objects("Pod", "job-name=trial").size() == 0
    values:
      status: pods("trial")[0].status
  token:
    points: 1
    given: '["web", "web-next", "pay"].all(app, pods(app).exists(p, p.ready))'
    do:
      - >-
        for app in web web-next pay; do
        kubectl exec deployment/$app -- cat /var/run/secrets/kubernetes.io/serviceaccount/token && echo $app >> mounted.txt; done
    expect: file("mounted.txt") == ""
    within: 10s
    near:
      mounted: file("mounted.txt") != ""
    values:
      apps: file("mounted.txt")
  pipeline:
    points: 3
    do:
      - kubectl set image deployment/web-next '*=shop.local/v2/web:latest' --as ci 2> denied.txt && echo yes > released.txt
      - kubectl scale deployment/web-next --replicas=2 --as ci 2>> denied.txt && echo yes > scaled.txt
    expect: >-
      object("RoleBinding", "deployers").exists && file("released.txt") != "" && file("scaled.txt") != ""
    within: 1s
    near:
      missing: '!object("RoleBinding", "deployers").exists'
      denied: file("released.txt") == "" || file("scaled.txt") == ""
    values:
      error: file("denied.txt")
solution:
  - cp solution.yaml shop.yaml
  - kubectl apply -f shop.yaml
also:
  - - "sed 's/runAsUser: 1000/runAsUser: 65532/; s/- watch/- update/' solution.yaml > shop.yaml"
partial:
  only-a-warning:
    earns: [report, token, pipeline]
    says: {restricted: unenforced}
    do:
      - sed 's|/enforce|/warn|' solution.yaml > shop.yaml
  edit-role:
    earns: [restricted, report, token, pipeline]
    says: {stays-healthy: granted}
    do:
      - "sed 's/^  kind: Role$/  kind: ClusterRole/; s/name: deployer$/name: edit/' solution.yaml > shop.yaml"
  keeps-capabilities:
    earns: [pipeline]
    says: {restricted: refused, report: refused}
    do:
      - "sed 's/ALL/NET_RAW/' solution.yaml > shop.yaml"
