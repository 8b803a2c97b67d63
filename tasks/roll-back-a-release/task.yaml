topic: deployment
level: easy
kind: repair
minutes: 5
lesson: you-only-say-how-many
choices:
  ns: [finance, treasury, accounts, payroll]
  app: [refunds, payouts, transfers, wallet]
  replicas: ["2", "3"]
# `more` is an optional fifth revision.
cases:
  - cause: missing-image
    third: set image deployment/{app} app=shop.local/v2/pay:2.2
    thirdnote: Release 2.2
    fourth: set env deployment/{app} RETRIES=5
    fourthnote: Retry more often
    more: "true"
    good: "2"
    bad: "3"
    retries: "1"
  - cause: wrong-port
    third: set env deployment/{app} RETRIES=3
    thirdnote: Retry more often
    fourth: set env deployment/{app} PORT=9090
    fourthnote: Use the standard port
    more: >-
      kubectl -n {ns} set env deployment/{app} LOG_LEVEL=debug && sleep 2 &&
      kubectl -n {ns} annotate deployment {app} kubernetes.io/change-cause='Log more details'
    good: "3"
    bad: "4"
    retries: "3"
  - cause: invalid-setting
    third: set env deployment/{app} RETRIES=4
    thirdnote: Retry more often
    fourth: set env deployment/{app} STARTUP_DELAY=short RETRIES=2
    fourthnote: Tune the settings
    more: "true"
    good: "3"
    bad: "4"
    retries: "4"
setup:
  - kubectl apply -f setup.yaml
  - kubectl -n {ns} rollout status deployment {app}
  - kubectl -n {ns} set image deployment/{app} app=shop.local/v2/pay:2.1
  - wait 2s
  - kubectl -n {ns} annotate deployment {app} kubernetes.io/change-cause='Release 2.1'
  - kubectl -n {ns} rollout status deployment {app}
  - kubectl -n {ns} {third}
  - wait 2s
  - kubectl -n {ns} annotate deployment {app} kubernetes.io/change-cause='{thirdnote}'
  - wait 40s
  - kubectl -n {ns} {fourth}
  - wait 2s
  - kubectl -n {ns} annotate deployment {app} kubernetes.io/change-cause='{fourthnote}'
  - wait 15s
  - "{more}"
  - wait 15s
shows: deployment("{ns}/{app}").updated == 1
healthy: ["{ns}/{app}"]
checks:
  complete:
    points: 1
    expect: &complete >-
      deployment("{ns}/{app}").updated == {replicas} && deployment("{ns}/{app}").ready == {replicas}
      && pods("{ns}/{app}").size() == {replicas}
    within: 20s
    values:
      updated: deployment("{ns}/{app}").updated
      states: pods("{ns}/{app}").map(p, p.status)
  revision:
    points: 3
    given: *complete
    expect: >-
      object("Deployment", "{ns}/{app}").spec.template.spec.containers.all(c,
      c.image == "shop.local/v2/pay:2.1" && c.env.map(e, e.name) == ["RETRIES"])
      && env("{ns}/{app}", "RETRIES") == "{retries}"
    within: 20s
    near:
      unfinished: deployment("{ns}/{app}").updated != {replicas} || deployment("{ns}/{app}").ready != {replicas}
    values:
      image: deployment("{ns}/{app}").images
      settings: object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].env.map(e, e.name + "=" + e.value)
  kept:
    unchanged:
      - deployment("{ns}/{app}").replicas
      - object("Deployment", "{ns}/{app}").spec.template.spec.containers[0].readinessProbe
    near:
      changed: "true"
hints: [complete, complete, complete, revision, revision]
solution:
  - kubectl -n {ns} rollout history deployment {app}
  - kubectl -n {ns} get replicasets
  - kubectl -n {ns} describe replicasets | grep -E '^Name:|/revision:|^Replicas:'
  - kubectl -n {ns} rollout undo deployment {app} --to-revision={good}
  - kubectl -n {ns} rollout status deployment {app}
also:
  - - kubectl -n {ns} set image deployment/{app} app=shop.local/v2/pay:2.1
    - kubectl -n {ns} set env deployment/{app} RETRIES={retries} PORT- LOG_LEVEL- STARTUP_DELAY-
partial:
  too-far:
    earns: [complete]
    do:
      - kubectl -n {ns} rollout undo deployment {app} --to-revision=1
  broken-revision:
    earns: []
    do:
      - kubectl -n {ns} rollout undo deployment {app} --to-revision={bad}
  no-probe:
    earns: []
    do:
      - >-
        kubectl -n {ns} patch deployment {app} --type=json
        -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
