topic: networking
level: easy
kind: repair
minutes: 5
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
cases:
  - {app: cart, other: pay}
  - {app: pay, other: cart}
files: [policies.yaml]
setup: [kubectl apply -f lockdown.yaml]
checks:
  customers:
    points: 4
    do: [wait 3s]
    expect: answers("shop.local/")
    within: 5s
    near:
      backend: request("http://{app}", "web").code == 0
  storefront:
    # New pods make the calls, so deleting or relabeling tester doesn't help.
    do: &intruders
      - kubectl run intruder -n test --labels=app=web --image=curlimages/curl:8.11.1 --command -- sleep infinity
      - kubectl run intruder --image=curlimages/curl:8.11.1 --command -- sleep infinity
      - wait 10s
    expect: '["test/intruder", "intruder", "{other}"].all(p, request("http://web.default", p).code == 0)'
    within: 1s
  backend:
    do: *intruders
    expect: '["test/intruder", "intruder", "{other}"].all(p, request("http://{app}.default", p).code == 0)'
    within: 1s
    near:
      impostor: request("http://{app}.default", "test/intruder").code != 0
  lockdown:
    unchanged: ['object("NetworkPolicy", "lockdown").spec']
solution:
  - &storefront |
    kubectl apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-in
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes: [Ingress]
      ingress:
      - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ingress-nginx
    EOF
  - &backend |
    kubectl apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: {app}-in
    spec:
      podSelector:
        matchLabels: {app: {app}}
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: web}
    EOF
also:
  - - *backend
    - *storefront
    - kubectl label namespace ingress-nginx role=edge
    - >-
      kubectl patch networkpolicy web-in --type=merge -p
      '{"spec":{"ingress":[{"from":[{"namespaceSelector":{"matchLabels":{"role":"edge"}}}],"ports":[{"port":8080}]}]}}'
partial:
  no-policies:
    earns: []
    says: {backend: impostor}
    do: [kubectl delete networkpolicies --all]
  service-port:
    earns: []
    says: {customers: backend}
    do:
      - *storefront
      - *backend
      - >-
        kubectl patch networkpolicy {app}-in --type=merge -p
        '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"web"}}}],"ports":[{"port":80}]}]}}'
