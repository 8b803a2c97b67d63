topic: workloads
level: medium
kind: repair
minutes: 8
lesson: run-a-job
choices:
  ns: [suppliers, warehouse, partners, purchasing]
  job: [stock, prices, shipments, rates]
  every: ["3", "4", "5"]
  entry: [access-token, partner-token, sync-token]
cases:
  - cause: secret-key
    image: busybox:1.37
    key: api-token
    configmap: "{job}-script"
    timing: '{"schedule":"*/{every} * * * *","suspend":true}'
    retime: '{"suspend":false}'
    field: containers/0/env/0/valueFrom/secretKeyRef/key
    right: "{entry}"
  - cause: image-name
    image: busybx:1.37
    key: "{entry}"
    configmap: "{job}-script"
    timing: '{"schedule":"0 */{every} * * *"}'
    retime: '{"schedule":"*/{every} * * * *"}'
    field: containers/0/image
    right: busybox:1.37
  - cause: configmap-name
    image: busybox:1.37
    key: "{entry}"
    configmap: "{job}-scripts-v1"
    timing: '{"schedule":"{every} * * * *"}'
    retime: '{"schedule":"*/{every} * * * *"}'
    field: volumes/0/configMap/name
    right: "{job}-script"
former: {entry: token}
setup:
  - kubectl create -f setup.yaml
  - wait 65s
  - kubectl -n {ns} patch cronjob {job} -p '{"spec":{timing}}'
shows: objects("Pod", "", "{ns}").size() == 1 && seconds() >= 100
healthy: []
checks:
  schedule:
    points: 2
    expect: >-
      schedule("{ns}/{job}").shortest == {every} && schedule("{ns}/{job}").longest == {every}
      && !object("CronJob", "{ns}/{job}").spec.suspend
    within: 1s
    near:
      missing: '!object("CronJob", "{ns}/{job}").exists'
      suspended: object("CronJob", "{ns}/{job}").spec.suspend
    values:
      schedule: object("CronJob", "{ns}/{job}").spec.schedule
      shortest: schedule("{ns}/{job}").shortest
      longest: schedule("{ns}/{job}").longest
  template:
    points: 2
    do:
      - kubectl replace -f marker.yaml
      - kubectl -n {ns} create job grader-run --from=cronjob/{job}
    expect: >-
      objects("Pod", "job-name=grader-run", "{ns}").exists(p, p.status.phase == "Succeeded"
      && log("{ns}/" + p.metadata.name).contains("Synced with rotated-token"))
    within: 40s
    near:
      other-work: object("Job", "{ns}/grader-run").status.succeeded > 0
    values:
      status: pods("{ns}/grader-run")[0].status
      log: log("{ns}/grader-run")
  next-run:
    points: 2
    do:
      - kubectl replace -f marker.yaml
    expect: >-
      objects("Pod", "job-name", "{ns}").exists(p, p.status.phase == "Succeeded"
      && log("{ns}/" + p.metadata.name).contains("Synced with rotated-token"))
    within: 6m
    near:
      blocked: >-
        has(object("CronJob", "{ns}/{job}").status.active)
        && objects("Pod", "job-name", "{ns}").exists(p, p.status.phase == "Pending")
    values:
      count: >-
        objects("Pod", "job-name", "{ns}").filter(p, p.status.phase == "Succeeded"
        && log("{ns}/" + p.metadata.name).contains("Synced with rotated-token")).size()
  kept:
    unchanged:
      - object("CronJob", "{ns}/{job}").spec.concurrencyPolicy
      - object("ConfigMap", "{ns}/{job}-script").data
      - object("Secret", "{ns}/{job}-api").data
    near:
      changed: "true"
hints: [schedule, schedule, template, template, next-run, next-run]
solution:
  - kubectl -n {ns} get cronjobs,jobs,pods,configmaps
  - kubectl -n {ns} describe pods
  - >-
    kubectl -n {ns} patch cronjob {job} --type=json
    -p '[{"op":"replace","path":"/spec/jobTemplate/spec/template/spec/{field}","value":"{right}"}]'
  - kubectl -n {ns} patch cronjob {job} -p '{"spec":{retime}}'
  - kubectl -n {ns} delete jobs --all
also:
  - - kubectl -n {ns} delete cronjob {job}
    - |
      kubectl -n {ns} apply -f - <<EOF
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: {job}}
      spec:
        schedule: 0-59/{every} * * * *
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: 1
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                  - name: main
                    image: alpine:3.20
                    command: [sh, /opt/sync.sh]
                    env: [{name: API_TOKEN, valueFrom: {secretKeyRef: {name: {job}-api, key: {entry}}}}]
                    volumeMounts: [{name: code, mountPath: /opt}]
                volumes: [{name: code, configMap: {name: {job}-script}}]
      EOF
partial:
  old-job-left:
    earns: [schedule, template]
    do:
      - >-
        kubectl -n {ns} patch cronjob {job} --type=json
        -p '[{"op":"replace","path":"/spec/jobTemplate/spec/template/spec/{field}","value":"{right}"}]'
      - kubectl -n {ns} patch cronjob {job} -p '{"spec":{retime}}'
  some-days:
    earns: [template, next-run]
    do:
      - >-
        kubectl -n {ns} patch cronjob {job} --type=json
        -p '[{"op":"replace","path":"/spec/jobTemplate/spec/template/spec/{field}","value":"{right}"}]'
      - kubectl -n {ns} patch cronjob {job} -p '{"spec":{"suspend":false,"schedule":"*/{every} * 1-30 * *"}}'
      - kubectl -n {ns} delete jobs --all
  skips-the-script:
    earns: []
    do:
      - kubectl -n {ns} delete cronjob {job}
      - kubectl -n {ns} create cronjob {job} --image=busybox:1.37 --schedule='*/2 * * * *' -- echo Sync finished
      - kubectl -n {ns} patch cronjob {job} -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
  allows-overlap:
    earns: []
    do:
      - kubectl -n {ns} patch cronjob {job} -p '{"spec":{retime}}'
      - kubectl -n {ns} patch cronjob {job} -p '{"spec":{"concurrencyPolicy":"Allow"}}'
