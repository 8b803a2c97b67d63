lesson: who-decides-who-works
choices:
  node: [worker-2, worker-3]
breaks: ["ssh {node} systemctl stop containerd"]
answer: {objects: ["Node/{node}"]}
clues:
  runtime:
    - {of: "Node/{node}", status: container runtime is down}
    - {of: "Node/{node}", log: Stopped containerd.service}
    - {of: "Node/{node}", printed: "containerd.sock: connect"}
    - {of: "Node/{node}", by: containerd, printed: inactive}
evidence: kubectl describe node {node}
shortest:
  - kubectl get nodes
  - kubectl describe node {node}
  - ssh {node} systemctl status containerd
repair: ["ssh {node} systemctl restart containerd"]
also: [["ssh {node} reboot"]]
lazy:
  - {lines: ["ssh {node} systemctl restart kubelet"], loses: restored}
  - {lines: ["kubectl delete node {node}"], loses: intact}
