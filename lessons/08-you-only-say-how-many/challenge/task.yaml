topic: deployment
level: easy
kind: build
minutes: 4
lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
choices:
  app: [report, web]
  tag: ["1.2", "1.3", "1.5"]
  replicas: ["2", "4", "5"]
# The traffic starts once the app is up, so that only the learner can make a request fail.
setup: [load 20/s http://shop.local/, wait 5s]
files: [app.yaml, example.yaml]
healthy: ["{app}"]
checks:
  open:
    # These pods have no readiness probe, so each one fails a few requests while its app starts.
    expect: failed("{app}", "opened") < 40
    within: 1s
    values: {lost: 'failed("{app}", "opened")'}
  version:
    points: 1
    expect: answers("{app}") && pods("{app}").all(p, p.image == "shop.local/{app}:{tag}")
    within: 5s
    near:
      no-pods: pods("{app}").size() == 0
      failing: pods("{app}").exists(p, !p.ready)
      label: &label deployment("{app}").ready > 0 && service("{app}").endpoints == 0
      left: pods("{app}").size() > 1 && pod("{app}-demo").image.endsWith(":1.0")
    values:
      image: (pods("{app}").filter(p, p.image != "shop.local/{app}:{tag}") + pods("{app}"))[0].image
      status: pods("{app}").filter(p, !p.ready)[0].status
  count:
    points: 1
    expect: service("{app}").endpoints == {replicas}
    within: 5s
    values: {count: 'service("{app}").endpoints'}
  heals:
    points: 1
    do: [wait 2s, kubectl delete pods --all, wait 15s]
    expect: >-
      answers("{app}") && service("{app}").endpoints == {replicas}
      && pods("{app}").all(p, p.image == "shop.local/{app}:{tag}")
    within: 10s
    near:
      gone: pods("{app}").size() == 0
      label: *label
    values:
      count: service("{app}").endpoints
      image: pods("{app}")[0].image
result:
  do: [kubectl delete pods --all --wait=false, wait 2m]
  measure: failed("shop.local/")
solution:
  - |
    kubectl apply -f - <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {app}
    spec:
      replicas: {replicas}
      selector:
        matchLabels:
          app: {app}
      template:
        metadata:
          labels:
            app: {app}
        spec:
          containers:
            - name: {app}
              image: shop.local/{app}:{tag}
    EOF
  - kubectl rollout status deployment/{app}
  - kubectl delete pod {app}-demo
also:
  - - kubectl create deployment {app} --image=shop.local/{app}:{tag} --replicas={replicas}
    - wait 20s
    - kubectl label pod {app}-demo app-
    - kubectl delete pod {app}-demo
partial:
  edited-the-pod:
    earns: []
    do: ["kubectl set image pod/{app}-demo {app}=shop.local/{app}:{tag}"]
    says: {heals: gone}
  kept-the-pod:
    earns: [heals]
    do: ["kubectl create deployment {app} --image=shop.local/{app}:{tag} --replicas={replicas}"]
    says: {version: left}
  deleted-the-pod:
    earns: []
    do: ["kubectl delete pod {app}-demo"]
    says: {version: no-pods}
  deleted-the-pod-first:
    earns: []
    do:
      - kubectl delete pod {app}-demo
      - kubectl create deployment {app} --image=shop.local/{app}:{tag} --replicas={replicas}
