topic: troubleshooting
level: easy
kind: repair
minutes: 5
lab: {scenario: empty, adds: ./lab.yaml, control_plane: 1}
cases:
  - {down: kube-scheduler, node: worker-1}
  - {down: kube-controller-manager, node: worker-2}
choices:
  app: [tickets, search, reviews]
setup:
  - kubectl create deployment {app} --image=nginx:1.27
  - kubectl rollout status deployment {app}
  - ssh cp-1 'cp /etc/kubernetes/manifests/*.yaml /root/'
  - ssh cp-1 rm /etc/kubernetes/manifests/{down}.yaml
  - wait 5s
  - ssh {node} systemctl stop kubelet
  - kubectl scale deployment {app} --replicas=4
shows: deployment("{app}").replicas == 4
healthy: ["{app}"]
checks:
  running:
    points: 1
    expect: size(pods("{app}").filter(p, p.ready)) >= 4
    within: 40s
    near:
      fewer: deployment("{app}").replicas < 4
      not-created: size(pods("{app}")) < deployment("{app}").replicas
      no-node: pods("{app}").exists(p, p.node == "")
  grows:
    points: 2
    do:
      - kubectl create deployment next --image=nginx:1.27 --replicas=2
    expect: size(pods("next")) == 2 && pods("next").all(p, p.node != "")
    within: 40s
    near:
      not-created: size(pods("next")) == 0
  workers:
    points: 1
    do:
      - >-
        for n in 1 2; do kubectl run probe-$n --image=nginx:1.27 --labels=app=probe
        --overrides="{\"spec\":{\"nodeName\":\"worker-$n\"}}"; done
    expect: size(pods("probe").filter(p, p.ready)) == 2
    within: 40s
result:
  do: [wait 40s]
  measure: pods("{app}").filter(p, p.ready).size()
  better: higher
solution:
  - kubectl get pods -o wide
  - ssh cp-1 cp /root/{down}.yaml /etc/kubernetes/manifests/
  - &kubelet ssh {node} systemctl start kubelet
also:
  - - ssh {node} systemctl restart kubelet
    - ssh cp-1 mv /root/{down}.yaml /etc/kubernetes/manifests/
partial:
  scales-again:
    earns: []
    do: ["kubectl scale deployment {app} --replicas=4"]
  only-the-kubelet:
    earns: [workers]
    do: [*kubelet]
