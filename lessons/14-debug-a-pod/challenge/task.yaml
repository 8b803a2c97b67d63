topic: troubleshooting
level: easy
kind: repair
minutes: 5
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
cases:
  - {folder: v2, memory: 128Gi, fix: s/128Gi/128Mi/, present: CART_URL, known: cart, missing: PAY_URL, callee: pay}
  - {folder: v3, memory: 128Mi, fix: s/v3/v2/, present: PAY_URL, known: pay, missing: CART_URL, callee: cart}
files: [web.yaml]
setup:
  - kubectl delete deployment web
  - &apply kubectl apply -f web.yaml
  - wait 35s
shows: pods("web").size() == 1
healthy: [web]
checks:
  serves:
    points: 1
    do: [kubectl delete pods -l app=web, wait 15s]
    expect: &works deployment("web").image.startsWith("shop.local/v2/web") && answers("shop.local/")
    within: 15s
    near:
      no-node: pods("web").exists(p, p.node == "")
      no-image: pods("web").exists(p, p.status in ["ErrImagePull", "ImagePullBackOff"])
      crash: pods("web").exists(p, p.restarts > 0)
  lasts:
    points: 1
    do: [kubectl delete deployment web, *apply, wait 15s]
    expect: *works
    within: 15s
  requests:
    expect: >-
      object("Deployment", "web").spec.template.spec.containers.all(c,
      quantity(c.resources.requests.cpu) >= quantity("100m") && quantity(c.resources.requests.memory) >= quantity("100Mi"))
    within: 1s
result:
  do: [wait 1m]
  measure: answered("shop.local/")
  better: higher
solution:
  - kubectl describe pod -l app=web
  - &first sed -i '{fix}' web.yaml
  - *apply
  - wait 20s
  - kubectl logs deploy/web
  - &second |-
    cat >> web.yaml <<EOF
                - {name: {missing}, value: "http://{callee}"}
    EOF
  - *apply
also:
  - [*second, *first, kubectl replace -f web.yaml]
partial:
  one-fault:
    earns: []
    do: [*first, *apply]
    says: {serves: crash}
  by-hand:
    earns: [serves]
    do: [*first, *apply, "kubectl set env deploy/web {missing}=http://{callee}"]
  starved:
    earns: []
    do: [*first, *second, sed -i s/128Mi/128m/ web.yaml, *apply]
