topic: deployment
level: easy
kind: repair
minutes: 5
lab: {scenario: default, adds: ./lab.yaml}
cases:
  - {app: billing, cleanup: "32", limit: "50", best: "41"}
  - {app: tickets, cleanup: "38", limit: "55", best: "47"}
files: [app.yaml]
setup: [kubectl apply -f app.yaml -f routes.yaml, wait 15s, &load load 60/s http://shop.local/]
healthy: ["{app}"]
checks:
  requests:
    points: 2
    do: &rollout [*load, "kubectl rollout restart deployment {app}", wait 65s]
    expect: >-
      failed("shop.local/") == 0 && answers("{app}") && pods("{app}").exists(p, p.ready && p.age <= seconds())
      && shutdowns("{app}").all(s, s.age > seconds() || !s.refused)
    within: 1s
    near:
      stuck: &stuck '!pods("{app}").exists(p, p.ready && p.age <= seconds())'
      no-hook: shutdowns("{app}")[0].hook == 0
      short: shutdowns("{app}")[0].refused
  cleanup:
    points: 2
    do: *rollout
    expect: >-
      [shutdowns("{app}")[0]].all(s, s.age <= seconds() && !s.killed && s.took <= {limit})
    within: 1s
    near:
      stuck: *stuck
      killed: shutdowns("{app}")[0].age <= seconds() && shutdowns("{app}")[0].killed
    untested: [stuck]
  same:
    unchanged: ['deployment("{app}").images', 'service("{app}").selector']
result:
  checks: [requests]
  measure: failed("shop.local/")
tradeoff:
  checks: [cleanup]
  measure: shutdowns("{app}")[0].took
  unit: seconds
  best: "{best}"
  margin: 1
solution:
  - |
    cat >> app.yaml <<EOF
              lifecycle:
                preStop:
                  sleep:
                    seconds: 12
          terminationGracePeriodSeconds: {limit}
    EOF
  - kubectl apply -f app.yaml
also:
  - - kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":90,"containers":[{"name":"{app}","lifecycle":{"preStop":{"exec":{"command":["sleep","9"]}}}}]}}}}'
partial:
  the-lessons-sleep:
    earns: [cleanup]
    says: {requests: short}
    do:
      - kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60,"containers":[{"name":"{app}","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  default-grace:
    earns: [requests]
    says: {cleanup: killed}
    do:
      - kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":30,"containers":[{"name":"{app}","lifecycle":{"preStop":{"sleep":{"seconds":12}}}}]}}}}'
  huge-numbers:
    earns: [requests]
    do:
      - kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":600,"containers":[{"name":"{app}","lifecycle":{"preStop":{"sleep":{"seconds":100}}}}]}}}}'
