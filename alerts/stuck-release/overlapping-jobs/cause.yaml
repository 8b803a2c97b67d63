lesson: run-a-job
breaks:
  - >-
    kubectl patch cronjob invoices -p
    '{"spec":{"schedule":"* * * * *","jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"invoices","command":["sh","-c","trap exit TERM; echo Waiting for the bank to respond; sleep 86400 & wait"]}]}}}}}}'
  - wait 5m
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
answer: {objects: [CronJob/invoices]}
intact:
  overlap: >-
    objects("CronJob").all(c, c.spec.suspend || c.spec.concurrencyPolicy != "Allow"
    || has(c.spec.jobTemplate.spec.activeDeadlineSeconds)
    || has(c.spec.jobTemplate.spec.template.spec.activeDeadlineSeconds)
    || !c.spec.jobTemplate.spec.template.spec.containers.exists(k, has(k.command) && k.command.exists(w, w.contains("86400"))))
  stuck: >-
    objects("CronJob").all(c, c.spec.suspend || c.spec.concurrencyPolicy != "Forbid"
    || has(c.spec.jobTemplate.spec.activeDeadlineSeconds)
    || has(c.spec.jobTemplate.spec.template.spec.activeDeadlineSeconds)
    || !c.spec.jobTemplate.spec.template.spec.containers.exists(k, has(k.command) && k.command.exists(w, w.contains("86400"))))
clues:
  event: [{of: Deployment/web, event: Insufficient cpu}]
  jobs: [{of: CronJob/invoices, status: Running, times: 3}]
  policy: [{of: CronJob/invoices, field: spec.concurrencyPolicy}]
evidence: kubectl get jobs
shortest: [kubectl get pods, kubectl get events --field-selector type=Warning, kubectl describe cronjob invoices]
may_break:
  suspended invoices: That stops the Jobs until the bank responds.
repair:
  - >-
    kubectl patch cronjob invoices -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":300}}}}'
  - >-
    kubectl patch cronjob invoices -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
  - kubectl delete jobs --all
also:
  - - >-
      kubectl patch cronjob invoices -p '{"spec":{"suspend":true}}'
    - kubectl delete jobs --all
lazy:
  - lines:
      - >-
        kubectl patch cronjob invoices -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
      - kubectl delete jobs --all
    loses: intact
  - {lines: [kubectl delete jobs --all], loses: intact}
  - {lines: [kubectl delete cronjob invoices], loses: intact}
