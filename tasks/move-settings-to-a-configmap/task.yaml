topic: configuration
level: easy
kind: build
minutes: 5
lesson: change-a-configmap
choices:
  ns: [library, museum, gallery, archive]
  app: [catalog, search, listings]
  level: [info, warn, error]
  size: ["20", "25", "40", "75"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
checks:
  configmap:
    points: 1
    expect: >-
      object("ConfigMap", "{ns}/{app}-settings").data.LOG_LEVEL == "{level}"
      && object("ConfigMap", "{ns}/{app}-settings").data.PAGE_SIZE == "{size}"
    within: 1s
    near:
      missing: '!object("ConfigMap", "{ns}/{app}-settings").exists'
    values:
      data: object("ConfigMap", "{ns}/{app}-settings").data
  follows:
    points: 3
    given: env("{ns}/{app}", "PAGE_SIZE") != "137"
    do:
      - >-
        kubectl -n {ns} patch configmap {app}-settings
        -p '{"data":{"LOG_LEVEL":"debug","PAGE_SIZE":"137"}}'
      - wait 2s
      - kubectl -n {ns} rollout restart deployment {app}
    expect: >-
      deployment("{ns}/{app}").ready == 2
      && env("{ns}/{app}", "LOG_LEVEL") == "debug" && env("{ns}/{app}", "PAGE_SIZE") == "137"
    within: 30s
    near:
      literal: >-
        object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c,
        has(c.env) && c.env.exists(e, e.name in ["LOG_LEVEL", "PAGE_SIZE"] && has(e.value)))
    values:
      logging: env("{ns}/{app}", "LOG_LEVEL")
      paging: env("{ns}/{app}", "PAGE_SIZE")
  running:
    expect: >-
      deployment("{ns}/{app}").ready == 2
      && env("{ns}/{app}", "POD_NAME") in pods("{ns}/{app}").map(p, p.name)
    within: 10s
    values:
      count: deployment("{ns}/{app}").ready
      podname: env("{ns}/{app}", "POD_NAME")
solution:
  - kubectl -n {ns} set env deployment/{app} --list
  - >-
    kubectl -n {ns} create configmap {app}-settings
    --from-literal=LOG_LEVEL={level} --from-literal=PAGE_SIZE={size}
  - kubectl -n {ns} set env deployment/{app} --from=configmap/{app}-settings
  - kubectl -n {ns} rollout status deployment {app}
  - kubectl -n {ns} exec deployment/{app} -- printenv LOG_LEVEL PAGE_SIZE
also:
  - - kubectl -n {ns} create configmap {app}-settings --from-literal=LOG_LEVEL={level} --from-literal=PAGE_SIZE={size}
    - >-
      kubectl -n {ns} patch deployment {app} -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"{app}","envFrom":[{"configMapRef":{"name":"{app}-settings"}}]}]}}}}'
    - kubectl -n {ns} set env deployment/{app} LOG_LEVEL- PAGE_SIZE-
partial:
  literals-win:
    earns: [configmap]
    do:
      - kubectl -n {ns} create configmap {app}-settings --from-literal=LOG_LEVEL={level} --from-literal=PAGE_SIZE={size}
      - >-
        kubectl -n {ns} patch deployment {app} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"{app}","envFrom":[{"configMapRef":{"name":"{app}-settings"}}]}]}}}}'
  lost-pod-name:
    earns: []
    do:
      - kubectl -n {ns} create configmap {app}-settings --from-literal=LOG_LEVEL={level} --from-literal=PAGE_SIZE={size}
      - kubectl -n {ns} set env deployment/{app} --from=configmap/{app}-settings
      - kubectl -n {ns} set env deployment/{app} POD_NAME-
  hard-coded:
    earns: []
    do:
      - kubectl -n {ns} set env deployment/{app} LOG_LEVEL=debug PAGE_SIZE=137
