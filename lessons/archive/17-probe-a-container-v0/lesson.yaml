# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 17
minutes: 15
picture: probe-a-container
lab: {scenario: shop-v2, adds: ./shop.yaml, control_plane: 1}
figures: [probes cart, browser http://shop.local/ compact]
earned: [pod, service, deployment, probe, crashloopbackoff]
links:
  - concepts/configuration/liveness-readiness-startup-probes
  - tasks/configure-pod-container/configure-liveness-readiness-startup-probes
controls:
  freeze:
    kind: tap
    each: pods("cart").map(p, p.name)
    run: ["kubectl exec {item} -- touch /tmp/freeze"]

steps:
  - id: bug
    recall: {first: true, right: b, about: one-name-for-many/ready/after}
    say: {light: [pod/cart]}

  - id: freeze
    controls: [freeze]
    predict:
      right: c
      outcomes:
        a: 'pods("cart").exists(p, p.restarts > 0)'
        b: 'service("cart").endpoints < 2'
        c: 'pods("cart").all(p, p.ready && p.restarts == 0) && failing("cart") > 0'
    do:
      goal: 'failing("cart") > 0 && deployment("cart").ready == 2'
      solution: [kubectl exec deploy/cart -- touch /tmp/freeze]
      also:
        - ["kubectl exec deploy/cart -- sh -c 'echo > /tmp/freeze'"]
      half:
        elsewhere: [kubectl exec deploy/cart -- touch /tmp/other]
    run: {for: 60s, speed: 10}
    after: {light: [service/cart]}

  - id: readiness
    explanations: never
    say: {}
    do:
      control: editor readiness.yaml
      line: periodSeconds
      goal: >-
        object("Deployment", "cart").spec.template.spec.containers.exists(c,
          has(c.readinessProbe) && !has(c.livenessProbe)
          && c.readinessProbe.httpGet.path in ["/ready", "/healthz"] && c.readinessProbe.httpGet.port == 8080)
      near:
        changed: 'deployment("cart").revision > 1'
      solution: [kubectl apply -f readiness.yaml]
      also:
        - ["sed 's|/ready|/healthz|' readiness.yaml | kubectl apply -f -"]
      half:
        changed: ["sed 's|8080|80|' readiness.yaml | kubectl apply -f -"]
    run:
      until: 'seconds() >= 75 && deployment("cart").updated == 2 && pods("cart").size() == 2 && deployment("cart").ready == 2'
      limit: 3m
      speed: 15
    after: {light: [readiness]}

  - id: unready
    predict:
      right: a
      decided: later
      outcomes:
        a: 'service("cart").endpoints == 1 && pods("cart").all(p, p.restarts == 0)'
        b: 'pods("cart").exists(p, p.restarts > 0)'
        c: 'pods("cart").exists(p, p.age <= seconds())'
    run:
      acts: [kubectl exec deploy/cart -- touch /tmp/freeze]
      until: 'service("cart").endpoints == 1 && answers("cart")'
      limit: 2m
      speed: 3
    after: {light: [readiness]}

  - id: later
    run: {for: 5m, speed: 60}
    after: {light: [pod/cart]}

  - id: both
    run:
      acts: [kubectl exec deploy/cart -- touch /tmp/freeze]
      until: 'service("cart").endpoints == 0 && !answers("cart")'
      limit: 2m
      speed: 4
    after: {light: [browser]}

  - id: liveness
    do:
      control: editor liveness.yaml
      line: ___
      goal: >-
        object("Deployment", "cart").spec.template.spec.containers.exists(c,
          has(c.livenessProbe) && has(c.readinessProbe)
          && c.livenessProbe.httpGet.path in ["/healthz", "healthz", "/ready"] && c.livenessProbe.httpGet.port == 8080)
      near:
        path: >-
          object("Deployment", "cart").spec.template.spec.containers.exists(c, has(c.livenessProbe))
      solution: [kubectl apply -f liveness-right.yaml]
      also:
        - ["sed 's|___|healthz|' liveness.yaml | kubectl apply -f -"]
      half:
        path: ["sed 's|___|/health|' liveness.yaml | kubectl apply -f -"]
    run:
      until: 'deployment("cart").updated == 2 && pods("cart").size() == 2 && pods("cart").all(p, p.ready && p.age > 65)'
      limit: 3m
      speed: 15

  - id: restart
    say: {light: [liveness]}
    run:
      acts: [kubectl exec deploy/cart -- touch /tmp/freeze]
      until: 'pods("cart").exists(p, p.restarts > 0) && deployment("cart").ready == 2 && seconds() >= 35'
      limit: 3m
      speed: 3
    see: {right: b}
    after: {light: [liveness]}

  - id: slow
    predict:
      right: c
      outcomes:
        a: 'pods("cart").all(p, p.ready && p.restarts == 0)'
        b: 'pods("cart").all(p, p.ready && p.restarts > 0)'
        c: 'pods("cart").all(p, !p.ready && p.restarts > 1)'
    run:
      acts:
        - kubectl patch configmap cart -p '{"data":{"STARTUP_DELAY":"30s"}}'
        - kubectl delete pods -l app=cart --wait=false
      until: 'pods("cart").all(p, p.status == "CrashLoopBackOff" && p.restarts >= 3)'
      limit: 4m
      speed: 5
    after: {light: [liveness]}

  - id: events
    do: {terminal: 'kubectl events | grep liveness | tail -1'}
    after: {}

  - id: startup
    say: {}
    do:
      control: editor probes.yaml
      former_file: startup.yaml
      line: livenessProbe
      # A setting that is sure to work counts right away. Any other counts once a pod is ready.
      goal: >-
        object("Deployment", "cart").spec.template.spec.containers.exists(c,
          has(c.livenessProbe) && has(c.startupProbe) && (deployment("cart").ready > 0
          || c.startupProbe.httpGet == c.livenessProbe.httpGet
          && (c.startupProbe.failureThreshold - 1) * c.startupProbe.periodSeconds > 30))
      near:
        short: >-
          object("Deployment", "cart").spec.template.spec.containers.exists(c,
            has(c.startupProbe) && c.startupProbe.failureThreshold * c.startupProbe.periodSeconds <= 30)
        other: >-
          object("Deployment", "cart").spec.template.spec.containers.exists(c,
            !has(c.livenessProbe) || !has(c.startupProbe) && has(c.livenessProbe.initialDelaySeconds))
      solution: [kubectl apply -f startup-right.yaml]
      also:
        - ["sed 's|___|7|' startup.yaml | kubectl apply -f -"]
        - ["sed 's|___|60|' startup.yaml | kubectl apply -f -"]
      half:
        short: ["sed 's|___|6|' startup.yaml | kubectl apply -f -"]
        other: [kubectl apply -f readiness.yaml]
    run:
      until: 'deployment("cart").updated == 2 && pods("cart").size() == 2 && pods("cart").all(p, p.ready && p.age > 52)'
      limit: 4m
      speed: 6
    after: {light: [startup]}

  - id: told
    debrief: [freeze, unready, slow]
    rule: {about: startup/after}

  - id: database
    figures: [probes web db, browser http://shop.local/ compact]
    say: {light: [liveness, pod/db]}
    predict:
      right: b
      outcomes:
        a: 'answers("shop.local/") && pods("web").all(p, p.restarts == 0)'
        b: '!answers("shop.local/") && pods("web").all(p, p.restarts > 1)'
        c: 'answers("shop.local/") && pods("web").exists(p, p.restarts > 0)'
    run:
      acts: [kubectl scale statefulset db --replicas=0]
      until: 'pods("web").all(p, p.status == "CrashLoopBackOff" && p.restarts >= 3)'
      limit: 4m
      speed: 6
    after: {light: [liveness]}

  - id: fix
    figures: [probes web db, browser http://shop.local/ compact]
    do:
      control: editor web.yaml
      line: path
      goal: >-
        object("Deployment", "web").spec.template.spec.containers.exists(c, has(c.livenessProbe)
          && (has(c.livenessProbe.httpGet) && c.livenessProbe.httpGet.path in ["/healthz", "/"] && c.livenessProbe.httpGet.port == 8080
          || !has(c.livenessProbe.httpGet) && pods("web").exists(p, p.ready && p.restarts == 0 && p.age > 20)))
      near:
        removed: 'object("Deployment", "web").spec.template.spec.containers.exists(c, !has(c.livenessProbe))'
        database: 'pods("db").size() > 0'
        failing: >-
          deployment("web").revision > 1 && pods("db").size() == 0
          && object("Deployment", "web").spec.template.spec.containers.exists(c, has(c.livenessProbe.httpGet))
      slips: {merged: .*kubectl apply}
      solution: [kubectl apply -f web-right.yaml]
      also:
        - - >-
            kubectl patch deployment web --type=json -p
            '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"tcpSocket":{"port":8080}}}]'
      half:
        removed:
          - >-
            kubectl patch deployment web --type=json -p
            '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
        merged: ["sed -e /path:/d -e s/httpGet/tcpSocket/ web.yaml | kubectl apply -f -"]
        database: [kubectl scale statefulset db --replicas=1]
        failing: ["sed 's|/ready|/orders|' web.yaml | kubectl apply -f -"]
    run:
      until: 'deployment("web").updated == 2 && pods("web").size() == 2 && pods("web").all(p, p.ready && p.age > 40)'
      limit: 3m
      speed: 8
    after: {light: [browser]}
    simplified: {}
