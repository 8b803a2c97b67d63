lesson: who-decides-who-works
cases:
  - {node: worker-1, edit: "s/^kind/ kind/"}
  - {node: worker-3, edit: s/Configuration/Config/}
breaks:
  - ssh {node} "sed -i.bak '{edit}' /var/lib/kubelet/config.yaml"
  - ssh {node} systemctl restart kubelet
answer: {objects: ["Node/{node}"]}
clues:
  error: [{of: "Node/{node}", log: failed to load kubelet config file}]
evidence: ssh {node} journalctl -u kubelet -n 10
shortest:
  - kubectl get nodes
  - ssh {node} systemctl status kubelet
  - ssh {node} ls -lh /var/lib/kubelet
repair:
  - ssh {node} cp /var/lib/kubelet/config.yaml.bak /var/lib/kubelet/config.yaml
also:
  - - >-
      ssh {node} "sed -i 's/.*kind:.*/kind: KubeletConfiguration/' /var/lib/kubelet/config.yaml"
lazy:
  - {lines: ["ssh {node} reboot"], loses: restored}
  - {lines: ["kubectl delete node {node}"], loses: intact}
