lesson: a-node-dies
easy: true
choices:
  node: [worker-2]
breaks: ["power-off {node}"]
answer: {objects: ["Node/{node}"]}
clues:
  unreachable: [{printed: "connect to host {node} port 22: No route to host"}]
evidence: ssh {node} systemctl status kubelet
shortest:
  - kubectl get nodes
  - ssh {node} systemctl status kubelet
repair: ["power-on {node}"]
lazy:
  - {lines: [kubectl rollout restart deployment/web], loses: restored}
  - {lines: ["kubectl delete node {node}"], loses: intact}
