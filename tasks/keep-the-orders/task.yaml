topic: workloads
level: hard
kind: build
minutes: 20
lesson: run-a-statefulset
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Programmed gateway/shop --timeout=2m
  - point-dns shop.local shop
  - wait 10s
healthy: [web, web-next, pay, db]
hints: [orders, orders, kept, moved, report, report]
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
  orders:
    points: 2
    do:
      - curl -s -d 'item=mug&name=Mina' shop.local/orders
    expect: &has-order service("db").endpoints == 1 && request("http://shop.local/orders").body.contains("Mug for Mina")
    within: 10s
    near:
      missing: &missing '!object("StatefulSet", "db").exists'
      crashing: pods("db").exists(p, p.restarts > 0)
      waiting: '!pods("db").exists(p, p.ready)'
      no-service: service("db").endpoints == 0
      split: service("db").endpoints > 1
    values:
      code: request("http://shop.local/orders").code
      status: pods("db")[0].status
      count: service("db").endpoints
  kept:
    points: 2
    given: &is-open object("StatefulSet", "db").exists && service("db").endpoints == 1 && request("http://shop.local/orders").code == 200
    do:
      - curl -s -d 'item=mug&name=Mina' shop.local/orders
      - kubectl delete pod db-0
    expect: *has-order
    near:
      emptied: &is-empty request("http://shop.local/orders").code == 200 && !request("http://shop.local/orders").body.contains("Mug for Mina")
    values:
      code: request("http://shop.local/orders").code
  moved:
    points: 2
    given: *is-open
    do:
      - curl -s -d 'item=mug&name=Mina' shop.local/orders
      - kubectl cordon $(kubectl get pod db-0 -o jsonpath='{.spec.nodeName}')
      - kubectl delete pod db-0
    expect: *has-order
    within: 90s
    near:
      pinned: pods("db").exists(p, p.node == "")
      emptied: *is-empty
    values:
      code: request("http://shop.local/orders").code
  report:
    points: 2
    given: *is-open
    do:
      - for n in 1 2 3; do curl -s -d 'item=mug&name=Mina' shop.local/orders; done
      - kubectl create job first --from=cronjob/report
      - kubectl wait --for=condition=complete job/first --timeout=60s
      - for n in 4 5 6 7; do curl -s -d 'item=mug&name=Mina' shop.local/orders; done
      - kubectl create job second --from=cronjob/report
    expect: >-
      schedule("report").first == "02:00" && schedule("report").shortest == 1440 && schedule("report").longest == 1440
      && !object("CronJob", "report").spec.suspend && object("Job", "second").status.succeeded > 0
      && log("first").matches("(^|[^0-9])3([^0-9]|$)") && log("second").matches("(^|[^0-9])7([^0-9]|$)")
      && log("first") != log("second")
    near:
      missing: '!object("CronJob", "report").exists'
      suspended: object("CronJob", "report").spec.suspend
      schedule: schedule("report").first != "02:00" || schedule("report").shortest != 1440 || schedule("report").longest != 1440
    values:
      schedule: object("CronJob", "report").spec.schedule
      first: log("first")
      second: log("second")
solution:
  - cp solution.yaml shop.yaml
  - kubectl apply -f shop.yaml
also:
  - - "sed '/clusterIP: None/d; s/0 2 . . ./00 02 * * 0-6/' solution.yaml > shop.yaml"
partial:
  local-disk:
    earns: [orders, kept, report]
    says: {moved: pinned}
    do:
      - sed '/storageClassName/d' solution.yaml > shop.yaml
  wrong-directory:
    earns: [orders, report]
    says: {kept: emptied}
    do:
      - sed 's|/var/lib/postgresql|/data|' solution.yaml > shop.yaml
  two-databases:
    earns: []
    says: {orders: split}
    do:
      - "sed 's/^  serviceName: db/&\\n  replicas: 2/' solution.yaml > shop.yaml"
  no-password:
    earns: [orders, kept, moved, report]
    says: {stays-healthy: no-password}
    do:
      - >-
        sed 's/^\( *\)- name: POSTGRES_USER/\1- {name: POSTGRES_HOST_AUTH_METHOD, value: trust}\n&/' solution.yaml > shop.yaml
  fixed-output:
    earns: [orders, kept, moved]
    says: {report: found}
    do:
      - >-
        sed 's/- psql$/- echo/; s/"SELECT.*/3 7/' solution.yaml > shop.yaml
  deletes-orders:
    earns: [orders, kept, moved]
    says: {report: erased}
    do:
      - >-
        sed 's/^\( *\)- "SELECT.*/&\n\1- -c\n\1- DELETE FROM orders/' solution.yaml > shop.yaml
  deletes-them-on-sundays:
    earns: [orders, kept, moved]
    says: {report: erased}
    do:
      - cp solution.yaml shop.yaml
      - >-
        (echo ---; sed -n '/batch.v1/,$p' solution.yaml
        | sed 's/name: report/name: tidy/; s/0 2 . . ./@weekly/; s/SELECT count(.)/DELETE/') >> shop.yaml
