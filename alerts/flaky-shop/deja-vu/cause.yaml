lesson: run-a-job
breaks:
  - >-
    kubectl patch cronjob housekeeping -p
    '{"spec":{"schedule":"*/10 * * * *","jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"housekeeping","command":["sh","-c","psql -h db -U shop -c \"ALTER USER shop PASSWORD '\''$(date +%s | sha256sum | cut -c 1-16)'\''\""]}]}}}}}}'
shows: pods("housekeeping").exists(p, p.age >= 60)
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
repair:
  - >-
    kubectl patch cronjob housekeeping -p '{"spec":{"suspend":true}}'
  - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
also:
  - - kubectl delete cronjob housekeeping
    - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
lazy:
  - lines:
      - >-
        kubectl patch cronjob housekeeping -p '{"spec":{"schedule":"0 3 * * *"}}'
      - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
    loses: fixed
  - lines:
      - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
    loses: fixed
  - lines:
      - >-
        kubectl patch cronjob housekeeping -p '{"spec":{"suspend":true}}'
    loses: restored
