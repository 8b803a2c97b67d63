topic: networking
level: hard
kind: build
minutes: 20
lesson: from-ingress-to-gateway
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
files: [shop.yaml]
setup:
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Programmed gateway/shop --timeout=2m
  - point-dns shop.local shop
  - wait 10s
healthy: [web, web-next, pay]
may_break:
  closed pay: Only the storefront may call pay.
  exposed envoy-gateway-system: The Gateway is a new way in.
  published web|web-next|cart shop.local: The Gateway serves the shop's paths.
  answer shop.local: Some customers get the new version.
hints: [gateway, gateway, routes, canary, canary, policy, policy]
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
  gateway:
    points: 2
    expect: entrance("shop.local") == "shop" && request("http://shop.local/").code == 200
    near:
      missing: '!object("Gateway", "shop").exists'
      unprogrammed: entrance("shop.local") != "shop"
      no-route: request("http://shop.local/").code == 404
    values:
      code: request("http://shop.local/").code
  routes:
    points: 1
    expect: >-
      entrance("shop.local") == "shop" && request("http://shop.local/cart").pod.startsWith("cart-")
      && request("http://shop.local/orders").code == 200
    near:
      no-gateway: entrance("shop.local") != "shop"
    untested: [no-gateway]
    values:
      cart: request("http://shop.local/cart").code
      orders: request("http://shop.local/orders").code
  canary:
    points: 3
    expect: >-
      entrance("shop.local") == "shop" && failing("shop.local/") == 0
      && pods("web-next").all(p, p.image == "shop.local/v2/web:2.1")
      && pods("web").all(p, p.image == "shop.local/v2/web:2.0")
      && share("web-next", "shop.local/") >= 900 && share("web-next", "shop.local/") <= 1100
    near:
      missing: '!object("Deployment", "web-next").exists'
      unready: deployment("web-next").ready == 0
      image: >-
        pods("web-next").exists(p, p.image != "shop.local/v2/web:2.1")
        || pods("web").exists(p, p.image != "shop.local/v2/web:2.0")
      errors: failing("shop.local/") > 0
    values:
      percent: share("web-next", "shop.local/") / 100
  policy:
    points: 2
    expect: >-
      request("http://pay", "cart").code == 0 && request("http://pay", "web").code == 200
      && (!object("Deployment", "web-next").exists || request("http://pay", "web-next").code == 200)
      && request("http://pay", "db").code == 0 && !request("http://shop.local/pay").pod.startsWith("pay-")
    values:
      web: request("http://pay", "web").code
      cart: request("http://pay", "cart").code
    near:
      blocks-canary: >-
        request("http://pay", "web").code == 200 && deployment("web-next").ready > 0
        && request("http://pay", "web-next").code == 0
      published: request("http://shop.local/pay").pod.startsWith("pay-")
      open: request("http://pay", "cart").code != 0 || request("http://pay", "db").code != 0
solution:
  - cp solution.yaml shop.yaml
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Programmed gateway/shop --timeout=2m
  - point-dns shop.local shop
also:
  - - "sed 's/weight: 90/weight: 9/; s/weight: 10/weight: 1/' solution.yaml > shop.yaml"
partial:
  canary-cannot-pay:
    earns: [gateway, routes]
    says: {policy: blocks-canary, canary: errors}
    do:
      - sed '/^ *- web-next$/d' solution.yaml > shop.yaml
  even-split:
    earns: [gateway, routes, policy]
    do:
      - "sed 's/weight: 90/weight: 10/' solution.yaml > shop.yaml"
