topic: configuration
level: easy
kind: repair
minutes: 4
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
choices:
  password: [green-kettle, red-saucer, gray-spoon]
setup:
  - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD '{password}'"
shows: failing("shop.local/orders") > 0
healthy: [web, db]
checks:
  orders:
    points: 1
    before: ["kubectl get secret db -o jsonpath='{.data.password}' | base64 -d > stored.txt"]
    do:
      - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD '{password}'"
      - wait 5s
    expect: answers("shop.local/orders") && pods("web").all(p, p.ready)
    within: 10s
    near:
      stuck: pods("web").exists(p, p.status == "CreateContainerConfigError")
      old: pods("web").all(p, env(p.name, "DB_PASSWORD") == "open-sesame")
      stale: file("stored.txt") == "{password}" && pods("web").exists(p, p.running && env(p.name, "DB_PASSWORD") != "{password}")
  secret:
    points: 1
    do:
      - kubectl get deployments,configmaps -o yaml > settings.txt
      - kubectl delete pods -l app=web
      - wait 15s
    expect: >-
      answers("shop.local/orders") && env("web", "DB_PASSWORD") != "open-sesame" && !file("settings.txt").contains("{password}")
    within: 10s
    near:
      plain: file("settings.txt").contains("{password}")
result:
  do: [wait 1m]
  measure: failed("shop.local/orders")
solution:
  - &delete kubectl delete secret db
  - &create kubectl create secret generic db --from-literal=password={password}
  - kubectl rollout restart deployment web
also:
  - - >-
      kubectl patch secret db -p '{"stringData":{"password":"{password}"}}'
    - kubectl delete pods -l app=web
partial:
  only-the-secret:
    earns: [secret]
    do: [*delete, *create]
    says: {orders: old}
  corrected-after-the-restart:
    earns: [secret]
    do: [*delete, kubectl create secret generic db --from-literal=password=typo, kubectl delete pods -l app=web, wait 20s, *delete, *create]
    says: {orders: stale}
  plain-text:
    earns: [orders]
    do: ["kubectl set env deployment/web DB_PASSWORD={password}"]
    says: {secret: plain}
