# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 21
minutes: 15
picture: run-a-job
lab: {scenario: shop-v2, adds: ./mail.yaml, control_plane: 1}
figures: [job mug mail | browser http://shop.local/orders plain]
earned: [pod, deployment, exit-code, job, cronjob, backoff-limit, idempotent, concurrency-policy]
links:
  - concepts/workloads/controllers/job
  - concepts/workloads/controllers/cron-jobs

steps:
  - id: subscription
    recall: {first: true, right: b, about: two-programs-one-address/crash/predict}
    say: {light: [browser]}
    predict:
      right: c
      outcomes:
        a: 'pods("mug").exists(p, p.restarts > 0)'
        b: 'pods("mug").size() == 0'
        c: 'pods("mug").exists(p, p.status == "Completed" && p.restarts == 0)'
    do:
      control: editor mug.yaml
      line: Email the receipt
      goal: 'object("Job", "mug").exists'
      slips: {rejected: kubectl apply}
      solution: [kubectl apply -f mug.yaml]
      also:
        - [kubectl create -f mug.yaml]
      half:
        rejected: [kubectl apply -f once.yaml]
    run: {for: 20s, speed: 4}
    after: {light: [pod/mug]}

  - id: logs
    do: {terminal: kubectl logs job/mug}
    after: {}

  - id: outage
    start: new
    lab: {scenario: shop-v2, adds: ./mail-down.yaml, control_plane: 1}
    say: {light: [deployment/mail]}
    explanations: never
    run:
      acts: [kubectl apply -f mug.yaml]
      until: 'pods("mug").exists(p, p.status == "Error")'
      limit: 1m
      speed: 1

  - id: retries
    predict:
      right: b
      outcomes:
        a: 'pods("mug").size() == 1'
        b: 'pods("mug").size() == 7 && request("http://shop.local/orders").body.contains("#7 ")'
        c: 'pods("mug").size() > 7'
    run:
      until: >-
        has(object("Job", "mug").status.conditions)
        && object("Job", "mug").status.conditions.exists(c, c.type == "Failed")
      limit: 15m
      speed: 30
      stops:
        - id: again
          when: 'pods("mug").filter(p, p.status == "Error").size() == 3'
          light: [retries]
    after: {light: [retries]}

  - id: in-place
    start: outage
    say: {}
    run:
      acts: [kubectl apply -f on-failure.yaml]
      for: 55s
      speed: 8
    after: {light: [pod/mug]}

  - id: limit
    start: outage
    do:
      control: editor once.yaml
      line: ___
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

  - id: safe
    start: outage
    say: {}
    do:
      control: editor safe.yaml
      line: unless
      goal: 'object("Job", "mug").exists'
      slips: {rejected: kubectl apply}
      solution: [kubectl apply -f safe.yaml]
      also:
        - [kubectl create -f safe.yaml]
      half:
        rejected: [kubectl apply -f once.yaml]
    run:
      acts: [kubectl scale deployment mail --replicas=1]
      until: 'has(object("Job", "mug").status.completionTime)'
      limit: 4m
      speed: 10
    after: {light: [browser]}

  - id: told
    debrief: [subscription, retries]
    rule: {about: retries/after}

  - id: batch
    start: first
    figures: [job caps | browser http://shop.local/orders plain]
    say: {}
    predict:
      right: b
      outcomes:
        a: 'object("Job", "caps").status.succeeded == 2'
        b: 'object("Job", "caps").status.succeeded == 6'
        c: 'object("Job", "caps").status.succeeded == 12'
    do:
      control: editor caps.yaml
      line: "completions:"
      goal: 'object("Job", "caps").spec.completions == 6 && object("Job", "caps").spec.parallelism == 2'
      retry: 'object("Job", "caps").spec.completions != 6'
      near:
        edited: 'object("Job", "caps").spec.completions != 6 || object("Job", "caps").spec.parallelism != 2'
      solution: [kubectl apply -f caps.yaml]
      also:
        - [kubectl create -f caps.yaml]
      half:
        edited: [kubectl create job caps --image=busybox -- true]
    run:
      until: 'has(object("Job", "caps").status.completionTime)'
      limit: 3m
      speed: 6
    after: {light: [attempts]}

  - id: schedule
    start: new
    lab: {scenario: shop-v2, adds: ./monthly.yaml, control_plane: 1}
    figures: [job renew cron]
    say: {light: [schedule]}
    do:
      control: editor schedule.yaml
      former_file: daily.yaml
      line: "schedule:"
      goal: 'object("CronJob", "renew").spec.schedule.matches("(?i)^ *30 +0?3 +([*?]|1-31)(/1)? +([*?]|1-12|jan-dec)(/1)? +([*?]|0-6|sun-sat)(/1)? *$")'
      # A Job that has already started would order Mina's mug before the next experiment.
      retry: 'objects("Job").size() > 0'
      near:
        other-time: >-
          object("CronJob", "renew").spec.schedule != "0 9 1 * *"
          && !object("CronJob", "renew").spec.schedule.matches("(?i)^ *30 +0?3 +([*?]|1-31)(/1)? +([*?]|1-12|jan-dec)(/1)? +([*?]|0-6|sun-sat)(/1)? *$")
      slips: {rejected: kubectl (apply|patch)}
      solution:
        - "kubectl patch cronjob renew -p '{\"spec\":{\"schedule\":\"30 3 * * *\"}}'"
      also:
        - ["kubectl patch cronjob renew -p '{\"spec\":{\"schedule\":\"30 03 * * 0-6\"}}'"]
      half:
        other-time: ["kubectl patch cronjob renew -p '{\"spec\":{\"schedule\":\"30 15 * * *\"}}'"]
        rejected: ["kubectl patch cronjob renew -p '{\"spec\":{\"schedule\":\"3 30 * * *\"}}'"]
    after: {light: [schedule]}

  - id: often
    figures: [job renew cron | browser http://shop.local/orders plain]
    say: {light: [schedule]}
    run:
      acts: [kubectl delete cronjob renew, kubectl apply -f renew.yaml]
      until: 'object("CronJob", "renew").exists && has(object("CronJob", "renew").status.active)'
      limit: 2m
      speed: 15

  - id: overlap
    figures: [job renew cron | browser http://shop.local/orders plain]
    predict:
      right: a
      stop: three
      outcomes:
        a: 'objects("Job").size() >= 3 && seconds() > 100'
        b: 'objects("Job").size() == 2'
        c: 'objects("Job").size() == 1'
    run:
      for: 280s
      speed: 20
      stops:
        - id: three
          when: 'size(object("CronJob", "renew").status.active) == 3'
          holds: 15s
          light: [attempts]
    after: {light: [browser]}

  - id: forbid
    start: overlap
    figures: [job renew cron | browser http://shop.local/orders plain]
    do:
      control: editor renew.yaml
      # The second run is due a minute from now.
      speed: 0.1
      goal: >-
        object("CronJob", "renew").spec.concurrencyPolicy == "Forbid"
        && !object("CronJob", "renew").spec.suspend && objects("Job").size() <= 1
      retry: 'objects("Job").size() > 1'
      near:
        replace: 'object("CronJob", "renew").spec.concurrencyPolicy == "Replace"'
        less-often: >-
          object("CronJob", "renew").spec.schedule != "* * * * *"
          || object("CronJob", "renew").spec.suspend
      solution:
        - "kubectl patch cronjob renew -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'"
      also:
        - ["kubectl patch cronjob renew --type=merge -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\",\"startingDeadlineSeconds\":20}}'"]
      half:
        replace: ["kubectl patch cronjob renew -p '{\"spec\":{\"concurrencyPolicy\":\"Replace\"}}'"]
        less-often: ["kubectl patch cronjob renew -p '{\"spec\":{\"schedule\":\"*/5 * * * *\"}}'"]
    run: {for: 280s, speed: 30}
    after: {light: [attempts]}
    simplified: {}
