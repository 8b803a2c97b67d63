lesson: a-node-dies
cured_blindly: true
choices:
  node: [worker-1, worker-2]
breaks: ["ssh {node} systemctl stop kubelet"]
answer: {objects: ["Node/{node}"]}
clues:
  stopped:
    - {of: "Node/{node}", log: Stopped kubelet.service}
    - {of: "Node/{node}", by: kubelet, printed: inactive}
evidence: ssh {node} systemctl status kubelet
shortest:
  - kubectl get nodes
  - ssh {node} systemctl status kubelet
repair: ["ssh {node} systemctl restart kubelet"]
also: [["ssh {node} reboot"]]
lazy:
  - {lines: ["ssh {node} systemctl restart containerd"], loses: restored}
  - {lines: ["kubectl delete node {node}"], loses: intact}
