lesson: set-requests-and-limits
breaks:
  - >-
    kubectl patch configmap booking -p '{"data":{"LOG_LEVEL":"debug"}}'
  - kubectl rollout restart deployment/booking
shows: pods("booking").exists(p, p.status == "Pending" && p.age >= 60)
relapse: {within: 30m}
answer: {objects: [ConfigMap/booking, Deployment/booking]}
clues:
  full:
    - {of: Node/worker-3, status: DiskPressure True}
    - {of: Node/worker-3, status: KubeletHasDiskPressure}
    - {printed: "low on resource: ephemeral-storage"}
    - {of: Node/worker-3, by: df, printed: "#% /", at_least: 85}
  file:
    - {of: Node/worker-3, printed: "#G /var/log/booking", at_least: 10}
    - {of: Node/worker-3, printed: "#G ... app.log", at_least: 10}
  level:
    - {of: ConfigMap/booking, field: data.LOG_LEVEL}
    - {of: Deployment/booking, log: writing every request and response}
evidence: kubectl describe node worker-3
shortest:
  - kubectl get pods -o wide
  - kubectl describe node worker-3
  - ssh worker-3 du -h -d 1 /var/log
  - kubectl describe configmap booking
repair:
  - >-
    kubectl patch configmap booking -p '{"data":{"LOG_LEVEL":"info"}}'
  - ssh worker-3 truncate -s 0 /var/log/booking/app.log
lazy:
  - {lines: [ssh worker-3 truncate -s 0 /var/log/booking/app.log], loses: fixed}
  - {lines: [ssh worker-3 reboot], loses: restored}
