lesson: set-requests-and-limits
choices:
  node: [worker-2, worker-3]
breaks: ["fill-disk {node} 92%"]
answer: {objects: ["Node/{node}"]}
clues:
  full:
    - {of: "Node/{node}", status: DiskPressure True}
    - {of: "Node/{node}", status: KubeletHasDiskPressure}
    - {printed: "low on resource: ephemeral-storage"}
    - {of: "Node/{node}", by: df, printed: "#% /", at_least: 85}
  logs:
    - {of: "Node/{node}", printed: "#G /var/log", at_least: 10}
    - {of: "Node/{node}", printed: "#G ... syslog", at_least: 10}
    - {of: "Node/{node}", printed: "journals take up #G", at_least: 10}
evidence: kubectl describe node {node}
shortest:
  - kubectl get pods -o wide
  - kubectl describe node {node}
  - ssh {node} du -ah -d 1 /var
  - ssh {node} du -ah -d 1 /var/log
repair: ["ssh {node} journalctl --vacuum-size=500M"]
also: [["ssh {node} truncate -s 0 /var/log/syslog"]]
lazy:
  - {lines: ["ssh {node} reboot"], loses: restored}
  - {lines: ["kubectl delete node {node}"], loses: intact}
