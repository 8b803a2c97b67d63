topic: deployment
level: easy
kind: build
minutes: 4
lesson: you-only-say-how-many
choices:
  ns: [marketing, support, careers, press]
  app: [landing, portal, homepage, handbook]
  tag: ["1.26", "1.27", "1.28"]
  replicas: ["2", "3", "4"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
checks:
  running:
    points: 2
    expect: >-
      deployment("{ns}/{app}").replicas == {replicas} && deployment("{ns}/{app}").ready == {replicas}
      && deployment("{ns}/{app}").updated == {replicas}
      && deployment("{ns}/{app}").images.exists(i, i.endsWith("nginx:{tag}"))
    within: 10s
    near:
      missing: '!deployment("{ns}/{app}").exists'
    values:
      ready: deployment("{ns}/{app}").ready
      images: deployment("{ns}/{app}").images
  heals:
    points: 1
    do:
      - kubectl -n {ns} delete pods --all
      - kubectl -n {ns} run site-check --image=curlimages/curl:8.10.1 --command -- sleep infinity
    expect: >-
      deployment("{ns}/{app}").ready == {replicas} && service("{ns}/{app}").endpoints == {replicas}
      && request("http://{app}", "{ns}/site-check").code == 200
    within: 30s
    near:
      labels: deployment("{ns}/{app}").ready > 0 && service("{ns}/{app}").endpoints == 0
      silent: service("{ns}/{app}").endpoints > 0 && request("http://{app}", "{ns}/site-check").code != 200
    values:
      count: service("{ns}/{app}").endpoints
  demo:
    points: 1
    expect: >-
      !pod("{ns}/{app}-demo").exists && deployment("{ns}/{app}").ready > 0
      && service("{ns}/{app}").endpoints == deployment("{ns}/{app}").ready
    within: 10s
    near:
      left: pod("{ns}/{app}-demo").exists
    values:
      ready: deployment("{ns}/{app}").ready
      count: service("{ns}/{app}").endpoints
  service:
    unchanged:
      - service("{ns}/{app}").selector
      - object("Service", "{ns}/{app}").spec.ports
    near:
      changed: "true"
solution:
  - kubectl -n {ns} get service {app} -o wide
  - kubectl -n {ns} create deployment {app} --image=nginx:{tag} --replicas={replicas}
  - kubectl -n {ns} rollout status deployment {app}
  - kubectl -n {ns} delete pod {app}-demo
also:
  - - kubectl -n {ns} delete pod {app}-demo
    - |
      kubectl apply -f - <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: {replicas}
        selector: {matchLabels: {tier: web}}
        template:
          metadata: {labels: {app: {app}, tier: web}}
          spec:
            containers: [{name: site, image: "docker.io/library/nginx:{tag}"}]
      EOF
partial:
  demo-left:
    earns: [running, heals]
    do:
      - kubectl -n {ns} create deployment {app} --image=nginx:{tag} --replicas={replicas}
  bare-pods:
    earns: []
    do:
      - kubectl -n {ns} delete pod {app}-demo
      - for n in $(seq {replicas}); do kubectl -n {ns} run {app}-$n --image=nginx:{tag} -l app={app}; done
  no-server-and-extra-pod:
    earns: [running]
    do:
      - kubectl -n {ns} create deployment {app} --image=nginx:{tag} --replicas={replicas} -- sleep infinity
      - kubectl -n {ns} run spare --image=nginx:1.25 -l app={app}
      - kubectl -n {ns} delete pod {app}-demo
  wrong-namespace:
    earns: []
    do:
      - kubectl create deployment {app} --image=nginx:{tag} --replicas={replicas}
