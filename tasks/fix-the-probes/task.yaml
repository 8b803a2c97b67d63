topic: troubleshooting
level: hard
kind: repair
minutes: 12
lesson: probe-a-container
choices:
  ns: [market, bazaar, grocery, boutique]
  app: [basket, wishlist, coupons]
  delay: ["105", "110", "120"]
  listen: ["3000", "5000", "8000", "9000"]
  portname: [web, api, main]
cases:
  - {cause: path, path: /readyz, port: "{listen}"}
  - {cause: port, path: /ready, port: "80"}
former: {listen: "8080", portname: http}
setup:
  - kubectl apply -f setup.yaml
shows: pods("{ns}/{app}").filter(p, p.restarts >= 1).size() == 2
healthy: ["{ns}/{app}"]
checks:
  startup:
    points: 3
    do:
      - kubectl -n {ns} delete pods --all
    expect: service("{ns}/{app}").endpoints >= 2 && pods("{ns}/{app}").all(p, p.ready && p.restarts == 0)
    within: 3m
    holds: 2m
    near:
      restarted: pods("{ns}/{app}").exists(p, p.restarts > 0)
    values:
      count: service("{ns}/{app}").endpoints
  traffic:
    points: 3
    do:
      - kubectl -n {ns} delete pods --all
      - wait 3m
      - kubectl -n {ns} exec deployment/{app} -- touch /tmp/freeze
      - wait 20s
    # One freeze can be timed luckily, so the settings must also work for a freeze at any other moment.
    # The liveness probe's limit is 20 seconds minus the grace period.
    expect: >-
      service("{ns}/{app}").endpoints == 1 && pods("{ns}/{app}").all(p, p.restarts == 0)
      && [object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].readinessProbe].all(p,
      p.periodSeconds * p.failureThreshold <= 20)
      && [object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].livenessProbe].all(p,
      p.periodSeconds * (p.failureThreshold - 1) + p.timeoutSeconds >= 15 || p.timeoutSeconds * p.failureThreshold >= 15)
    within: 100ms
    near:
      restarted: pods("{ns}/{app}").exists(p, p.restarts > 0)
      slow: >-
        [object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].readinessProbe].all(p,
        p.periodSeconds * p.failureThreshold > 20)
      eager: >-
        [object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].livenessProbe].all(p,
        p.periodSeconds * (p.failureThreshold - 1) + p.timeoutSeconds < 15 && p.timeoutSeconds * p.failureThreshold < 15)
    values:
      count: service("{ns}/{app}").endpoints
  restart:
    points: 2
    do:
      - kubectl -n {ns} delete pods --all
      - wait 3m
      # A restart only counts if the freeze caused it.
      - kubectl -n {ns} get pods -o jsonpath='restarts:{.items[*].status.containerStatuses[0].restartCount}' > restarts.txt
      - kubectl -n {ns} exec deployment/{app} -- touch /tmp/freeze
    expect: >-
      file("restarts.txt").matches("^restarts:[0 ]+$")
      && pods("{ns}/{app}").filter(p, p.restarts > 0).size() == 1
      && [object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].livenessProbe].all(p,
      p.periodSeconds * p.failureThreshold <= 60)
    within: 60s
    near:
      early: file("restarts.txt").matches("[1-9]")
      slow: >-
        [object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].livenessProbe].all(p,
        p.periodSeconds * p.failureThreshold > 60)
    values:
      counts: pods("{ns}/{app}").map(p, p.restarts)
  probes:
    given: >-
      object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c,
      has(c.readinessProbe) && has(c.livenessProbe) && [c.readinessProbe, c.livenessProbe].all(p,
      has(p.httpGet) && p.periodSeconds * p.failureThreshold <= 120))
    do:
      - kubectl -n {ns} delete pods --all
      - wait 3m
      - kubectl -n {ns} exec deployment/{app} -- touch /tmp/freeze
    expect: pods("{ns}/{app}").exists(p, p.restarts > 0)
    within: 150s
    near:
      disabled: >-
        !object("Deployment", "{ns}/{app}").exists || !object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c,
        has(c.readinessProbe) && has(c.livenessProbe) && [c.readinessProbe, c.livenessProbe].all(p,
        has(p.httpGet) && p.periodSeconds * p.failureThreshold <= 120))
      frozen: pods("{ns}/{app}").all(p, p.restarts == 0)
  app:
    unchanged:
      - deployment("{ns}/{app}").replicas
      - >-
        object("Deployment", "{ns}/{app}").spec.template.spec.containers.map(c,
        [c.image, c.env.size(), has(c.command), has(c.args)])
      - >-
        ["STARTUP_DELAY", "HANG_FILE"].map(name,
        object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].env.filter(e, e.name == name))
      - object("Service", "{ns}/{app}").spec
    near:
      changed: "true"
hints: [startup, startup, traffic, traffic, restart, restart]
solution:
  - kubectl -n {ns} events --types=Warning
  - kubectl -n {ns} logs deployment/{app} --previous
  - |
    cat > probes.yaml <<EOF
    spec:
      template:
        spec:
          containers:
            - name: app
              startupProbe:
                httpGet:
                  path: /healthz
                  port: {listen}
                periodSeconds: 5
                failureThreshold: 36
              readinessProbe:
                httpGet:
                  path: /ready
                  port: {listen}
                periodSeconds: 5
              livenessProbe:
                periodSeconds: 15
    EOF
  - kubectl -n {ns} patch deployment {app} --patch-file probes.yaml
  - kubectl -n {ns} rollout status deployment/{app}
also:
  - - >-
      kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app",
      "readinessProbe":{"httpGet":{"path":"/ready","port":"{portname}"},"periodSeconds":8,"failureThreshold":2},
      "livenessProbe":{"initialDelaySeconds":150,"periodSeconds":10}}]}}}}'
partial:
  slow-probes:
    earns: [startup]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app",
        "readinessProbe":{"httpGet":{"path":"/ready","port":{listen}}},
        "startupProbe":{"tcpSocket":{"port":{listen}},"failureThreshold":30}}]}}}}'
  eager-liveness:
    earns: [startup, restart]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app",
        "readinessProbe":{"httpGet":{"path":"/ready","port":{listen}},"periodSeconds":2},
        "livenessProbe":{"periodSeconds":2},
        "startupProbe":{"tcpSocket":{"port":{listen}},"failureThreshold":30}}]}}}}'
  no-probes:
    earns: []
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app",
        "readinessProbe":null,"livenessProbe":null}]}}}}'
  liveness-never-starts:
    earns: []
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app",
        "readinessProbe":{"httpGet":{"path":"/ready","port":{listen}},"periodSeconds":5},
        "livenessProbe":{"initialDelaySeconds":3600}}]}}}}'
  lucky-timing:
    earns: [startup, restart]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app",
        "readinessProbe":{"httpGet":{"path":"/ready","port":{listen}},"periodSeconds":25,"failureThreshold":1},
        "livenessProbe":{"periodSeconds":45,"failureThreshold":1},
        "startupProbe":{"tcpSocket":{"port":{listen}},"periodSeconds":5,"failureThreshold":30}}]}}}}'
