lesson: who-decides-who-works
choices:
  folder: [/root, /tmp]
breaks:
  - ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml {folder}/
  - ssh cp-2 mv /etc/kubernetes/manifests/kube-scheduler.yaml {folder}/
  - ssh cp-3 mv /etc/kubernetes/manifests/kube-scheduler.yaml {folder}/
  - wait 40s
  - kubectl scale deployment web --replicas=8
answer: {objects: [Node/cp-1, Node/cp-2, Node/cp-3]}
clues:
  absent: [{printed: kube-controller-manager, without: kube-scheduler}]
  moved:
    - {printed: "{folder}/kube-scheduler.yaml"}
    - {by: "{folder}", printed: kube-scheduler.yaml}
evidence: kubectl get pods -n kube-system -l tier=control-plane
shortest:
  - kubectl get pods
  - kubectl get pods -n kube-system -l tier=control-plane
  - ssh cp-1 find / -name kube-scheduler.yaml
repair:
  - ssh cp-1 mv {folder}/kube-scheduler.yaml /etc/kubernetes/manifests/
  - ssh cp-2 mv {folder}/kube-scheduler.yaml /etc/kubernetes/manifests/
  - ssh cp-3 mv {folder}/kube-scheduler.yaml /etc/kubernetes/manifests/
lazy:
  - {lines: [ssh cp-1 reboot], loses: restored}
  - {lines: ["ssh cp-1 mv {folder}/kube-scheduler.yaml /etc/kubernetes/manifests/"], loses: intact}
