topic: networking
level: easy
kind: build
minutes: 5
lab: {scenario: default, adds: ./apps.yaml, control_plane: 1}
choices:
  host: [outlet.local, books.local, toys.local]
  path: [items, stock, prices]
  port: ["3000", "5000", "9000"]
setup: [kubectl apply -f shop.yaml]
files: [ingress.yaml, shop.yaml]
healthy: [api, site, web]
may_break:
  published Deployment/site {host}: The task opens the shop.
  published Deployment/api {host} {path}: The task opens this path.
# The replay shows the address that a check loads, so the path and what's under it are separate checks.
checks:
  api:
    points: 1
    do: ["load 20/s http://{host}/{path}", wait 10s]
    expect: request("http://{host}/{path}").pod.startsWith("api-")
    within: 1s
    near:
      older: >-
        request("http://{host}/{path}").code >= 500
        && objects("Ingress").filter(i, "{host}/{path}" in ingress(i.metadata.name).paths).size() > 1
      backend: request("http://{host}/{path}").code >= 500
      narrow: request("http://{host}/{path}/42").pod.startsWith("api-")
      other-app: request("http://{host}/{path}").pod != ""
  subpaths:
    points: 1
    do: ["load 20/s http://{host}/{path}/7/photo", wait 10s]
    expect: '["/42", "/7/photo"].all(p, request("http://{host}/{path}" + p).pod.startsWith("api-"))'
    within: 1s
    near:
      exact: request("http://{host}/{path}").pod.startsWith("api-")
  site:
    points: 1
    do: ["load 20/s http://{host}/about", wait 10s]
    expect: '["", "about", "help/returns"].all(p, request("http://{host}/" + p).pod.startsWith("site-"))'
    within: 1s
    near:
      backend: request("http://{host}/").code >= 500
  shop:
    do: ["load 20/s http://shop.local/{path}", wait 10s]
    expect: '["", "{path}"].all(p, request("http://shop.local/" + p).pod.startsWith("web-"))'
    within: 1s
    near:
      replaced: '!("shop.local/" in ingress("shop").paths)'
result:
  do: ["load 20/s http://{host}/", "load 20/s http://{host}/{path}", wait 1m]
  measure: answered("{host}/") + answered("{host}/{path}")
  better: higher
solution:
  - |-
    kubectl apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: store
    spec:
      ingressClassName: nginx
      rules:
        - host: {host}
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: site
                    port:
                      number: 80
              - path: /{path}
                pathType: Prefix
                backend:
                  service:
                    name: api
                    port:
                      number: {port}
    EOF
also:
  - - &site kubectl create ingress site --class=nginx "--rule={host}/*=site:80"
    - kubectl create ingress api --class=nginx "--rule={host}/{path}*=api:{port}"
partial:
  only-the-example:
    earns: [site]
    do: ["kubectl create ingress store --class=nginx '--rule={host}/*=site:80' '--rule={host}/{path}/42*=api:{port}'"]
    says: {api: narrow}
  the-same-port:
    earns: [site]
    do: [*site, 'kubectl create ingress api --class=nginx "--rule={host}/{path}*=api:80"']
    says: {api: backend}
  a-second-rule-for-the-path:
    earns: [site]
    do:
      - *site
      - kubectl create ingress api --class=nginx "--rule={host}/{path}*=api:80"
      - wait 5s
      - kubectl create ingress better --class=nginx "--rule={host}/{path}*=api:{port}"
    says: {api: older}
  an-exact-path:
    earns: [api, site]
    do: [*site, 'kubectl create ingress api --class=nginx "--rule={host}/{path}=api:{port}"']
    says: {subpaths: exact}
  instead-of-the-shop:
    earns: []
    do: [kubectl delete ingress shop, *site]
    says: {api: other-app, shop: replaced}
