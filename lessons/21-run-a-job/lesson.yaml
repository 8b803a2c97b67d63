# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 21
minutes: 15
picture: run-a-job
lab: {scenario: shop-v2, adds: ./mail.yaml, control_plane: 1}
figures: [job mug mail | browser http://shop.local/orders plain]
earned: [pod, deployment, exit-code, job, cronjob, backoff-limit, idempotent, concurrency-policy]
links:
  - concepts/workloads/controllers/job
  - concepts/workloads/controllers/cron-jobs
controls:
  completions:
    kind: slider
    options: [1, 2, 3, 4, 5, 6]
    value: 'object("Job", "pack").exists ? object("Job", "pack").spec.completions : 1'
    run:
      - "sed -i 's/completions: .*/completions: {value}/' pack.yaml"
      - &rerun kubectl delete job pack --ignore-not-found && kubectl apply -f pack.yaml
  parallelism:
    kind: slider
    options: [1, 2, 3, 4, 5, 6]
    value: 'object("Job", "pack").exists ? object("Job", "pack").spec.parallelism : 1'
    run: ["sed -i 's/parallelism: .*/parallelism: {value}/' pack.yaml", *rerun]
  mail:
    kind: switch
    value: deployment("mail").replicas > 0
    runs:
      on: [&mail-on kubectl scale deployment mail --replicas=1]
      off: [&mail-off kubectl scale deployment mail --replicas=0]
  schedule:
    kind: choice
    options: ["*/5 * * * *", "*/3 * * * *", "* * * * *"]
    value: object("CronJob", "renew").spec.schedule
    run:
      - kubectl patch cronjob renew -p '{"spec":{"schedule":"{value}"}}'

steps:
  - id: parcels
    start: new
    lab: {scenario: default, adds: ./warehouse.yaml, control_plane: 1}
    figures: [job pack]
    controls: [completions, parallelism]
    do:
      speed: 6
      goal: >-
        object("Job", "pack").spec.completions == 6 && object("Job", "pack").spec.parallelism == 3
        && object("Job", "pack").status.succeeded == 6
      near:
        count: 'has(object("Job", "pack").status.completionTime) && object("Job", "pack").spec.completions != 6'
        rounds: 'object("Job", "pack").spec.completions == 6 && object("Job", "pack").spec.parallelism != 3'
      solution: ["sed 's/completions: .*/completions: 6/; s/parallelism: .*/parallelism: 3/' pack.yaml | kubectl apply -f -"]
      also:
        - - &six "sed 's/completions: 1/completions: 6/' pack.yaml | kubectl apply -f -"
          - kubectl patch job pack -p '{"spec":{"parallelism":3}}'
      half:
        count: [kubectl apply -f pack.yaml, wait 25s]
        rounds: [*six]
    after: {light: [attempts]}

  - id: dump
    start: new
    lab: {scenario: shop-v2, control_plane: 1}
    figures: [job dump]
    run:
      acts: [kubectl apply -f dump.yaml]
      until: 'object("Job", "dump").status.conditions.exists(c, c.type == "Failed")'
      limit: 2m
      speed: 4

  - id: why
    figures: [job dump]
    do:
      terminal: kubectl logs job/dump
      prints: password authentication failed
      slips: {described: 'kubectl describe jobs?([ /]dump)?$'}
      progress: [described]
    see: {right: b}
    after: {light: [attempts]}

  - id: mail-off
    start: new
    lab: {scenario: shop-v2, adds: ./mail.yaml, control_plane: 1}
    controls: [mail]
    recall: {first: true, right: b, about: two-programs-one-address/crash/predict}
    predict:
      right: b
      outcomes:
        a: 'pods("mug").size() == 1'
        b: 'pods("mug").size() == 7 && request("http://shop.local/orders").body.contains("#7 ")'
        c: 'pods("mug").size() > 7'
    do:
      control: editor mug.yaml
      line: Email the receipt
      speed: 2
      goal: >-
        deployment("mail").exists && deployment("mail").replicas == 0 && pods("mug").exists(p, p.status == "Error")
        && object("Job", "mug").spec.backoffLimit == 6 && object("Job", "mug").spec.template.spec.restartPolicy == "Never"
      retry: >-
        has(object("Job", "mug").status.completionTime) || object("Job", "mug").spec.backoffLimit != 6
        || object("Job", "mug").spec.template.spec.restartPolicy != "Never"
      near:
        deleted: '!deployment("mail").exists'
        succeeded: 'has(object("Job", "mug").status.completionTime)'
        edited: 'object("Job", "mug").spec.backoffLimit != 6 || object("Job", "mug").spec.template.spec.restartPolicy != "Never"'
      solution: [*mail-off, wait 5s, kubectl apply -f mug.yaml]
      also:
        - [*mail-off, kubectl create -f mug.yaml]
      half:
        deleted: [kubectl delete deployment mail, kubectl apply -f mug.yaml, wait 15s]
        succeeded: [kubectl apply -f mug.yaml, wait 15s]
        edited: [*mail-off, kubectl apply -f once-right.yaml]
    run:
      until: >-
        has(object("Job", "mug").status.conditions)
        && object("Job", "mug").status.conditions.exists(c, c.type == "Failed")
      limit: 15m
      speed: 40
    after: {light: [retries]}

  - id: harmless
    start: new
    lab: {scenario: shop-v2, adds: ./mail-down.yaml, control_plane: 1}
    controls: [mail]
    do:
      control: editor safe.yaml
      line: unless
      speed: 6
      goal: >-
        has(object("Job", "mug").status.completionTime) && has(object("Job", "mug").status.failed)
        && !request("http://shop.local/orders").body.contains("#2 ")
      retry: &spoiled >-
        (has(object("Job", "mug").status.failed)
        ? object("Job", "mug").status.failed > object("Job", "mug").spec.backoffLimit
        || request("http://shop.local/orders").body.contains("#2 ")
        : has(object("Job", "mug").status.completionTime))
      near:
        spoiled: *spoiled
        retrying: 'has(object("Job", "mug").status.failed) && deployment("mail").replicas == 0'
      progress: [retrying]
      solution: [kubectl apply -f safe.yaml, wait 10s, *mail-on]
      also:
        - [*mail-on, kubectl apply -f safe.yaml]
      half:
        spoiled: [kubectl apply -f mug.yaml, wait 30s]
        retrying: [kubectl apply -f safe.yaml, wait 15s]
    after: {light: [browser]}

  - id: schedule
    start: new
    lab: {scenario: default, adds: ./packing.yaml, control_plane: 1}
    figures: [job pack cron]
    say: {light: [schedule]}
    do:
      control: editor schedule.yaml
      line: "schedule:"
      goal: >-
        object("CronJob", "pack").spec.jobTemplate.spec.completions == 6
        && object("CronJob", "pack").spec.jobTemplate.spec.parallelism == 3
        && schedule("pack") == {"first": "03:30", "shortest": 1440, "longest": 1440}
      near:
        other-time: >-
          object("CronJob", "pack").spec.schedule != "0 9 1 * *"
          && schedule("pack") != {"first": "03:30", "shortest": 1440, "longest": 1440}
        counts: >-
          object("CronJob", "pack").spec.jobTemplate.spec.completions != 6
          || object("CronJob", "pack").spec.jobTemplate.spec.parallelism != 3
        one-parcel: >-
          object("CronJob", "pack").spec.schedule != "0 9 1 * *"
          && !(has(object("CronJob", "pack").spec.jobTemplate.spec.completions)
          && has(object("CronJob", "pack").spec.jobTemplate.spec.parallelism))
      progress: [one-parcel]
      solution: [kubectl apply -f schedule-right.yaml]
      also:
        - ["sed 's/30 3 . . ./30 03 * * 0-6/' schedule-right.yaml | kubectl apply -f -"]
      half:
        other-time: ["sed 's/30 3/30 15/' schedule-right.yaml | kubectl apply -f -"]
        counts: ["sed 's/parallelism: 3/parallelism: 2/' schedule-right.yaml | kubectl apply -f -"]
        one-parcel: ["sed /parallelism/d schedule-right.yaml | kubectl apply -f -"]

  - id: trial
    figures: [job test]
    run:
      acts: [kubectl create job test --from=cronjob/pack]
      until: 'has(object("Job", "test").status.completionTime)'
      limit: 3m
      speed: 6
    after: {light: [attempts]}

  - id: collide
    start: new
    lab: {scenario: shop-v2, adds: ./monthly.yaml, control_plane: 1}
    figures: [job renew cron | browser http://shop.local/orders plain]
    controls: [schedule]
    do:
      speed: 30
      goal: >-
        objects("Job").size() > 1 && !object("CronJob", "renew").spec.schedule.matches("^[*]/[3-9] ")
        && request("http://shop.local/orders").body.contains("#2 ")
      retry: >-
        objects("Job").size() > 0 && (request("http://shop.local/orders").body.contains("#2 ")
        ? object("CronJob", "renew").spec.schedule.matches("^[*]/[3-9] ") : objects("Job").all(j, has(j.status.completionTime)))
      near:
        switched: >-
          objects("Job").size() > 1 && object("CronJob", "renew").spec.schedule.matches("^[*]/[3-9] ")
          && request("http://shop.local/orders").body.contains("#2 ")
        apart: >-
          objects("Job").size() > 0 && objects("Job").all(j, has(j.status.completionTime))
          && !request("http://shop.local/orders").body.contains("#2 ")
      solution:
        - &every-minute kubectl patch cronjob renew -p '{"spec":{"schedule":"* * * * *"}}'
        - wait 3m
      also:
        - [kubectl apply -f renew.yaml, wait 3m]
      half:
        apart:
          - wait 200s
          - &every-third kubectl patch cronjob renew -p '{"spec":{"schedule":"*/3 * * * *"}}'
          - wait 6m
        switched: [*every-minute, wait 130s, *every-third, wait 3m]
    after: {light: [attempts]}

  - id: one-mug
    start: collide
    figures: [job renew cron | browser http://shop.local/orders plain]
    do:
      control: editor renew.yaml
      line: "schedule:"
      speed: 20
      goal: >-
        object("CronJob", "renew").spec.concurrencyPolicy == "Forbid"
        && object("CronJob", "renew").spec.schedule in ["* * * * *", "*/1 * * * *"]
        && objects("Job").exists(j, has(j.status.completionTime))
      retry: &overlap 'size(object("CronJob", "renew").status.active) > 1'
      near:
        overlap: *overlap
        replace: 'object("CronJob", "renew").spec.concurrencyPolicy == "Replace" && objects("Job").size() > 0'
      solution: [kubectl apply -f renew-right.yaml, wait 2m]
      also:
        - - kubectl patch cronjob renew -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
          - *every-minute
          - wait 2m
      half:
        overlap: [kubectl apply -f renew.yaml, wait 2m]
        replace: ["sed s/Forbid/Replace/ renew-right.yaml | kubectl apply -f -", wait 1m]
    after: {light: [attempts]}

  - id: summary
    figures: [job renew cron]
    rule: {about: mail-off/after}

  - id: your-turn
    figures: ["job {app} cron"]
    challenge:
      speed: 8
      hints_done:
        - 'object("CronJob", "{app}").spec.concurrencyPolicy == "Forbid"'

  - id: no-retries
    optional: true
    start: new
    lab: {scenario: shop-v2, adds: ./mail-down.yaml, control_plane: 1}
    do:
      control: editor mug.yaml
      goal: >-
        object("Job", "mug").exists && object("Job", "mug").spec.backoffLimit == 0
        && !request("http://shop.local/orders").body.contains("#2 ")
      retry: >-
        object("Job", "mug").exists
        && (object("Job", "mug").spec.backoffLimit > 0 || request("http://shop.local/orders").body.contains("#2 "))
      near:
        too-many: >-
          object("Job", "mug").exists
          && (object("Job", "mug").spec.backoffLimit > 0 || request("http://shop.local/orders").body.contains("#2 "))
      solution: [kubectl apply -f once-right.yaml]
      also:
        - [kubectl create -f once-right.yaml]
      half:
        too-many: [kubectl apply -f mug.yaml]
    run: {for: 20s, speed: 4}
    after: {light: [retries]}
    simplified: {}
