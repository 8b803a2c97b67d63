lesson: who-decides-who-works
choices:
  tag: [v1.36.22, v1.63.2]
breaks:
  - ssh cp-1 sed -i s/:v1.*/:{tag}/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - ssh cp-2 sed -i s/:v1.*/:{tag}/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - ssh cp-3 sed -i s/:v1.*/:{tag}/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - wait 40s
  - kubectl scale deployment web --replicas=8
answer: {objects: [Node/cp-1, Node/cp-2, Node/cp-3]}
clues:
  failing:
    - {of: Pod/kube-system/kube-controller-manager, status: ImagePullBackOff}
    - {of: Pod/kube-system/kube-controller-manager, status: ErrImagePull}
  tag: [{printed: "kube-controller-manager:{tag}"}]
evidence: kubectl get pods -n kube-system -l tier=control-plane
shortest:
  - kubectl get replicasets
  - kubectl get pods -n kube-system -l tier=control-plane
  - ssh cp-1 grep -r image /etc/kubernetes/manifests
repair:
  - ssh cp-1 sed -i s/:v1.*/:v1.36.2/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - ssh cp-2 sed -i s/:v1.*/:v1.36.2/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - ssh cp-3 sed -i s/:v1.*/:v1.36.2/ /etc/kubernetes/manifests/kube-controller-manager.yaml
lazy:
  - {lines: [ssh cp-1 reboot], loses: restored}
  - lines: [ssh cp-1 sed -i s/:v1.*/:v1.36.2/ /etc/kubernetes/manifests/kube-controller-manager.yaml]
    loses: intact
