topic: troubleshooting
level: medium
kind: build
minutes: 5
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
choices:
  delay: ["65", "70", "75"]
  port: ["3000", "9000"]
files: [cart.yaml]
setup:
  - kubectl delete deployment cart
  - kubectl create configmap cart --from-literal=HANG_FILE=/tmp/freeze --from-literal=STARTUP_DELAY={delay}s --from-literal=PORT={port}
  - >-
    kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":{port}}]}}'
  - &apply kubectl apply -f cart.yaml
  - wait 90s
healthy: [cart]
checks:
  starts:
    points: 1
    do: [kubectl delete pods -l app=cart, "wait {delay}s"]
    expect: >-
      answers("cart") && pods("cart").all(p, p.ready && p.restarts == 0)
      && object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.readinessProbe) || has(c.startupProbe))
    within: 40s
    near:
      port: &port >-
        ["startup", "readiness", "liveness"].exists(probe,
        fieldValues("Deployment", "cart", "spec.template.spec.containers[0]." + probe + "Probe.httpGet.port")
        .exists(p, p.matches("^[0-9]+$") && p != "{port}"))
      killed: pods("cart").exists(p, p.restarts > 0)
      early: >-
        pods("cart").size() > 0 && pods("cart").all(p, p.ready) && !(answers("cart")
        && object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.readinessProbe) || has(c.startupProbe)))
  traffic:
    points: 1
    # The first wait lets new pods finish starting.
    do: &freeze [wait 30s, kubectl exec deploy/cart -- touch /tmp/freeze, wait 15s]
    expect: service("cart").endpoints == 1 && answers("cart")
    within: 5s
    near:
      port: *port
      down: &down service("cart").endpoints == 0 || pods("cart").all(p, p.restarts > 1)
    untested: [port, down]
  restarts:
    points: 1
    do: *freeze
    expect: >-
      pods("cart").exists(p, p.restarts > 0 && !p.ready) && answers("cart")
    within: 45s
    near:
      port: *port
      down: *down
      unguarded: pods("cart").exists(p, p.restarts > 0) && service("cart").endpoints == 2
    untested: [port, down]
  paths:
    points: 1
    expect: >-
      object("Deployment", "cart").spec.template.spec.containers.all(c,
      c.readinessProbe.httpGet.path == "/ready" && c.livenessProbe.httpGet.path == "/healthz")
    within: 1s
  app:
    unchanged:
      - deployment("cart").replicas
      - object("ConfigMap", "cart").data
      - object("Deployment", "cart").spec.template.spec.containers.map(c, [c.image, c.envFrom, has(c.env), has(c.command)])
result:
  do: [wait 30s, kubectl exec deploy/cart -- touch /tmp/freeze, wait 3m]
  measure: failed("cart")
solution:
  - &readiness |-
    cat >> cart.yaml <<EOF
              readinessProbe:
                httpGet:
                  path: /ready
                  port: {port}
                periodSeconds: 5
    EOF
  - &liveness |-
    cat >> cart.yaml <<EOF
              livenessProbe:
                httpGet:
                  path: /healthz
                  port: {port}
                periodSeconds: 10
    EOF
  - &startup |-
    cat >> cart.yaml <<EOF
              startupProbe:
                httpGet:
                  path: /healthz
                  port: {port}
                failureThreshold: 12
    EOF
  - *apply
also:
  - [*readiness, *liveness, "echo '            initialDelaySeconds: 85' >> cart.yaml", *apply]
partial:
  only-liveness:
    earns: []
    do: [*liveness, *apply]
    says: {starts: killed}
  only-readiness:
    earns: [starts, traffic]
    do: [*readiness, *apply]
  the-lessons-port:
    earns: [paths]
    do: [*readiness, *liveness, *startup, "sed -i 's/port: {port}/port: 8080/' cart.yaml", *apply]
    says: {starts: port}
  swapped:
    earns: [starts, traffic, restarts]
    do: [*readiness, *liveness, *startup, "sed -i -e 's|/ready|/was|' -e 's|/healthz|/ready|' -e 's|/was|/healthz|' cart.yaml", *apply]
