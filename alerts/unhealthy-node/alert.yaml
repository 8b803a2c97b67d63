order: 5
lab: {adds: ./lab.yaml, control_plane: 1}
symptom: nodes().exists(n, n.status != "Ready" || size(n.pressure) > 0)
restored: nodes().all(n, n.status == "Ready" && size(n.pressure) == 0) && answers("shop.local/")
innocent:
  - [kubectl set image deployment/cart cart=shop.local/cart:1.5]
  - [kubectl label node worker-1 rack=r11]
  - [kubectl label node worker-2 rack=r12]
  - [kubectl annotate node worker-3 owner=platform]
  - [kubectl label daemonset kube-proxy -n kube-system team=platform]
commands:
  - kubectl get <nodes|pods|deployments>
  - kubectl get pods -o wide
  - kubectl get events --field-selector type=Warning
  - kubectl describe node <cp-1|worker-1|worker-2|worker-3>
  - kubectl <cordon|uncordon|delete node> worker-<1|2|3>
  - kubectl rollout <history|undo|restart> deployment/<web|cart|pay>
  - ssh worker-<1|2|3> systemctl <status|restart> <kubelet|containerd>
  - ssh worker-<1|2|3> journalctl <-u kubelet -n 10|-u containerd -n 10|--disk-usage|--vacuum-size=500M>
  - ssh worker-<1|2|3> <crictl ps|df -h|free -m|reboot>
  - ssh worker-<1|2|3> du -ah -d 1 </|/var|/var/lib|/var/log>
  - ssh worker-<1|2|3> ls -lh </var/lib/kubelet|/var/log>
  - ssh worker-<1|2|3> cat /var/lib/kubelet/config.yaml<|.bak>
  - ssh worker-<1|2|3> cp /var/lib/kubelet/config.yaml.bak /var/lib/kubelet/config.yaml
  - ssh worker-<1|2|3> truncate -s 0 /var/log/syslog
