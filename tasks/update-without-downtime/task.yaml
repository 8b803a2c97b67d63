topic: deployment
level: hard
kind: build
minutes: 10
lesson: probe-a-container
choices:
  ns: [travel, events, cinema, dining]
  app: [bookings, seats, tickets, vouchers]
  replicas: ["4", "5"]
  delay: ["8", "10", "12"]
  deadline: ["90", "120"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
checks:
  good-release:
    points: 3
    # The original pods have no preStop hook, so they must be gone first. cart, in stored attempts, needs none.
    given: &ready >-
      deployment("{ns}/{app}").available == {replicas} && deployment("{ns}/{app}").updated == {replicas}
      && (pods("{ns}/{app}").size() == {replicas} || deployment("{ns}/{app}").image.startsWith("shop.local/v2/cart:"))
    do:
      - load 40/s http://{app}.shop.local/
      - kubectl -n {ns} set env deployment/{app} GRADED_RELEASE=next
    expect: >-
      deployment("{ns}/{app}").ready == {replicas} && pods("{ns}/{app}").size() == {replicas}
      && env("{ns}/{app}", "GRADED_RELEASE") == "next"
      && answers("{app}.shop.local/") && failed("{app}.shop.local/") == 0
    within: 5m
    holds: 5s
    near:
      lost: failed("{app}.shop.local/") > 0
    values:
      lost: failed("{app}.shop.local/")
      updated: deployment("{ns}/{app}").updated
  broken-release:
    points: 3
    given: *ready
    # The new pods run, but they don't listen on the Service's port.
    do:
      - load 40/s http://{app}.shop.local/
      - kubectl -n {ns} set env deployment/{app} PORT=9099
      - wait 80s
    expect: >-
      deployment("{ns}/{app}").available >= {replicas} && pods("{ns}/{app}").size() > {replicas}
      && answers("{app}.shop.local/") && failed("{app}.shop.local/") == 0
    within: 2m
    near:
      lost: failed("{app}.shop.local/") > 0
    values:
      lost: failed("{app}.shop.local/")
      available: deployment("{ns}/{app}").available
  surge:
    points: 1
    given: *ready
    do:
      - &missing-image kubectl -n {ns} set image deployment/{app} '*=shop.local/v2/cart:2.9'
      - wait 10s
    expect: deployment("{ns}/{app}").available == {replicas} && pods("{ns}/{app}").size() == {replicas} + 1
    within: 2m
    holds: 5s
    values:
      count: pods("{ns}/{app}").size()
      available: deployment("{ns}/{app}").available
  deadline:
    points: 1
    given: *ready
    do:
      - *missing-image
    expect: >-
      deployment("{ns}/{app}").stuck
      && object("Deployment", "{ns}/{app}").spec.progressDeadlineSeconds == {deadline}
    within: 3m
    values:
      seconds: object("Deployment", "{ns}/{app}").spec.progressDeadlineSeconds
      stuck: deployment("{ns}/{app}").stuck
  kept:
    unchanged:
      - deployment("{ns}/{app}").replicas
      - deployment("{ns}/{app}").image.startsWith("shop.local/v2/booking:")
      - >-
        deployment("{ns}/{app}").image.startsWith("shop.local/v2/booking:")
        && object("Ingress", "{ns}/{app}").metadata.annotations["nginx.ingress.kubernetes.io/proxy-next-upstream"] == "off"
      # Stored attempts may run this image, behind an Ingress that retries.
      - deployment("{ns}/{app}").image.startsWith("shop.local/v2/cart:")
      - service("{ns}/{app}").selector
      - object("Service", "{ns}/{app}").spec.ports
      - ingress("{ns}/{app}").paths
    expect: env("{ns}/{app}", "STARTUP_DELAY") == "{delay}s"
    within: 30s
    near:
      changed: "true"
solution:
  - |
    cat > rollout.yaml <<EOF
    spec:
      progressDeadlineSeconds: {deadline}
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
      template:
        spec:
          containers:
            - name: app
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
    EOF
  - kubectl -n {ns} patch deployment {app} --patch-file=rollout.yaml
  - kubectl -n {ns} rollout status deployment {app}
also:
  - - >-
      kubectl -n {ns} patch deployment {app} -p '{"spec":{"progressDeadlineSeconds":{deadline},"minReadySeconds":10,
      "strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":"10%","maxUnavailable":"0%"}},
      "template":{"spec":{"containers":[{"name":"app","image":"shop.local/v2/booking:2.1",
      "readinessProbe":{"tcpSocket":{"port":8080},"initialDelaySeconds":15},
      "lifecycle":{"preStop":{"exec":{"command":["sleep","10"]}}}}]}}}}'
partial:
  default-strategy:
    earns: [good-release]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"strategy":{"type":"RollingUpdate"},
        "template":{"spec":{"containers":[{"name":"app","readinessProbe":{"httpGet":{"path":"/ready","port":8080}},
        "lifecycle":{"preStop":{"sleep":{"seconds":2}}}}]}}}}'
  no-prestop:
    earns: [broken-release, surge, deadline]
    do:
      - &no-prestop >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"progressDeadlineSeconds":{deadline},
        "strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1,"maxUnavailable":0}},
        "template":{"spec":{"containers":[{"name":"app","readinessProbe":{"httpGet":{"path":"/ready","port":8080}}}]}}}}'
  retries:
    earns: []
    do:
      - *no-prestop
      - kubectl -n {ns} annotate ingress {app} nginx.ingress.kubernetes.io/proxy-next-upstream-
  no-probe:
    earns: [surge]
    do:
      - >-
        kubectl -n {ns} patch deployment {app}
        -p '{"spec":{"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
  paused:
    earns: []
    do:
      - kubectl -n {ns} rollout pause deployment {app}
  no-delay:
    earns: []
    do:
      - kubectl -n {ns} patch deployment {app} -p '{"spec":{"progressDeadlineSeconds":{deadline}}}'
      - kubectl -n {ns} set env deployment/{app} STARTUP_DELAY-
