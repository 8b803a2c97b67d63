topic: workloads
level: easy
kind: build
minutes: 4
choices:
  app: [stock, prices, reviews]
cases:
  - {count: "4", most: "2"}
  - {count: "5", most: "3"}
  - {count: "6", most: "3"}
files: [batch.yaml]
setup: [kubectl apply -f batch.yaml]
healthy: []
checks:
  scheduled:
    points: 1
    expect: >-
      schedule("{app}").longest == 1
      && !object("CronJob", "{app}").spec.suspend
    within: 1s
    values: {schedule: 'object("CronJob", "{app}").spec.schedule'}
  finished:
    points: 3
    do: [kubectl delete jobs --all]
    expect: >-
      objects("Job").exists(j, has(j.status.completionTime) && j.status.succeeded == {count} && j.spec.parallelism >= {most})
    within: 160s
    near:
      idle: objects("Job").size() == 0
      count: objects("Job").all(j, !has(j.spec.completions) || j.spec.completions != {count})
      replaced: object("CronJob", "{app}").spec.concurrencyPolicy == "Replace"
  gentle:
    do: [kubectl delete jobs --all]
    expect: >-
      objects("Pod").filter(p, p.status.phase == "Running" && !has(p.metadata.deletionTimestamp)).size() <= {most}
    within: 2s
    holds: 130s
    near:
      wide: objects("Job").exists(j, j.spec.parallelism > {most})
  work:
    unchanged: ['object("CronJob", "{app}").spec.jobTemplate.spec.template.spec.containers.map(c, [c.image, c.command])']
result:
  do: [kubectl delete jobs --all, wait 3m]
  measure: >-
    objects("Job").map(j, has(j.status.succeeded) ? j.status.succeeded : 0)
  better: higher
solution:
  - &solution |
    kubectl apply -f - <<EOF
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: {app}
    spec:
      schedule: "* * * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          completions: {count}
          parallelism: {most}
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: work
                  image: busybox
                  command: [sleep, "40"]
    EOF
also:
  - - &sized >-
      kubectl patch cronjob {app} -p
      '{"spec":{"schedule":"*/1 * * * *","jobTemplate":{"spec":{"completions":{count},"parallelism":{most}}}}}'
    - wait 130s
    - kubectl patch cronjob {app} -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
partial:
  default-policy:
    earns: []
    do: [*sized]
  replace:
    earns: [scheduled]
    says: {finished: replaced}
    do:
      - *solution
      - kubectl patch cronjob {app} -p '{"spec":{"concurrencyPolicy":"Replace"}}'
