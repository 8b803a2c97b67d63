lesson: run-a-job
breaks:
  - >-
    kubectl patch cronjob housekeeping -p
    '{"spec":{"schedule":"*/10 * * * *","jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"housekeeping","command":["sh","-c","psql -h db -U shop -c \"ALTER USER shop PASSWORD '\''$(date +%s | sha256sum | cut -c 1-16)'\''\""]}]}}}}}}'
shows: pods("housekeeping").exists(p, p.age >= 60)
relapse: {within: 11m}
answer: {objects: [CronJob/housekeeping]}
clues:
  rejected:
    - {of: Deployment/web, log: password authentication failed}
    - {of: StatefulSet/db, log: password authentication failed}
  script:
    - {of: CronJob/housekeeping, field: "spec.jobTemplate.spec.template.spec.containers[0].command[2]"}
    - {of: CronJob/housekeeping, log: ALTER ROLE}
evidence: kubectl describe cronjob housekeeping
shortest: [kubectl logs -l app=web --prefix --tail=3, kubectl get jobs, kubectl describe cronjob housekeeping]
may_break:
  suspended housekeeping: That stops the script until its author fixes it.
repair:
  - >-
    kubectl patch cronjob housekeeping -p '{"spec":{"suspend":true}}'
  - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
lazy:
  - lines:
      - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
    loses: fixed
  - lines:
      - >-
        kubectl patch cronjob housekeeping -p '{"spec":{"suspend":true}}'
    loses: restored
