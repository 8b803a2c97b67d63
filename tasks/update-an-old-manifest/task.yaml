topic: troubleshooting
level: medium
kind: repair
minutes: 8
lesson: apply-a-manifest
choices:
  ns: [intranet, library, helpdesk, training]
  app: [wiki, handbook, manuals, glossary]
  old: [extensions/v1beta1, apps/v1beta1]
  port: ["8080", "8000", "8888"]
  hour: ["2", "3", "4"]
  replicas: ["2", "3"]
files: [app.yaml]
setup:
  - kubectl create namespace {ns}
healthy: ["{ns}/{app}"]
may_break:
  published {app}.local: The file's Ingress publishes the app.
forbids: {renaming the Ingress: The task says to keep the names.}
checks:
  deployment:
    points: 2
    # The file has to work by itself, so remove whatever was created by hand.
    do:
      - kubectl -n {ns} delete deployments,services,ingresses,cronjobs --all
      - kubectl apply -f app.yaml
    expect: >-
      deployment("{ns}/{app}").ready == {replicas} && deployment("{ns}/{app}").replicas == {replicas}
      && deployment("{ns}/{app}").image == "nginx:1.27"
    within: 30s
    near:
      missing: '!deployment("{ns}/{app}").exists'
    values:
      count: deployment("{ns}/{app}").ready
      image: deployment("{ns}/{app}").image
  ingress:
    points: 2
    do:
      - kubectl -n {ns} delete deployments,services,ingresses,cronjobs --all
      - kubectl apply -f app.yaml
    expect: >-
      ingress("{ns}/{app}").paths.exists(path, path.startsWith("{app}.local"))
      && object("Service", "{ns}/{app}").spec.ports.exists(p, p.port == {port})
      && ["/", "/index.html"].all(p, request("http://{app}.local" + p).pod.startsWith("{app}-"))
    within: 30s
    near:
      missing: '!ingress("{ns}/{app}").exists'
      service: '!service("{ns}/{app}").exists || !object("Service", "{ns}/{app}").spec.ports.exists(p, p.port == {port})'
    values:
      top: request("http://{app}.local/").code
      below: request("http://{app}.local/index.html").code
  cronjob:
    points: 1
    do:
      - kubectl -n {ns} delete deployments,services,ingresses,cronjobs --all
      - kubectl apply -f app.yaml
      - kubectl -n {ns} create job reindex-trial --from=cronjob/reindex
    expect: >-
      schedule("{ns}/reindex").first.matches("^0?{hour}:30$")
      && schedule("{ns}/reindex").shortest == 1440 && schedule("{ns}/reindex").longest == 1440
      && !object("CronJob", "{ns}/reindex").spec.suspend
      && log("{ns}/reindex-trial").contains("reindexed")
    within: 30s
    near:
      missing: '!object("CronJob", "{ns}/reindex").exists'
      suspended: object("CronJob", "{ns}/reindex").spec.suspend
    values:
      schedule: object("CronJob", "{ns}/reindex").spec.schedule
      output: log("{ns}/reindex-trial")
  applied:
    points: 1
    given: >-
      deployment("{ns}/{app}").exists && service("{ns}/{app}").exists
      && ingress("{ns}/{app}").exists && object("CronJob", "{ns}/reindex").exists
    do:
      - kubectl apply -f app.yaml && echo applied > applied.txt
    expect: file("applied.txt").contains("applied")
    within: 1s
    values:
      kinds: '["Deployment", "Service", "Ingress", "CronJob"].filter(kind, objects(kind, "", "{ns}").size() > 0)'
hints: [deployment, deployment, ingress, ingress, cronjob, cronjob, applied, applied]
solution:
  - kubectl apply -f app.yaml --dry-run=server
  - kubectl api-resources | grep -E 'deployments|ingresses|cronjobs'
  - kubectl explain ingress.spec.rules.http.paths --recursive
  - |
    cat > app.yaml <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {app}
      namespace: {ns}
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
              image: nginx:1.27
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: {app}
      namespace: {ns}
    spec:
      selector:
        app: {app}
      ports:
        - port: {port}
          targetPort: 80
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: {app}
      namespace: {ns}
    spec:
      ingressClassName: nginx
      rules:
        - host: {app}.local
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: {app}
                    port:
                      number: {port}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: reindex
      namespace: {ns}
    spec:
      schedule: "30 {hour} * * *"
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
                - name: reindex
                  image: busybox:1.36
                  command: [echo, reindexed]
    EOF
  - kubectl apply -f app.yaml
also:
  - - >-
      sed -i -e 's|{old}|apps/v1|' -e 's|v1beta1|v1|' -e '/servicePort/d'
      -e 's|^  template:|  selector: {matchLabels: {app: {app}}}\n  template:|'
      -e 's|backend:|pathType: ImplementationSpecific\n            backend:|'
      -e 's|serviceName: .*|service: {name: {app}, port: {number: {port}}}|' app.yaml
    - kubectl create -f app.yaml
partial:
  versions-only:
    earns: [cronjob]
    do:
      - sed -i -e 's|{old}|apps/v1|' -e 's|v1beta1|v1|' app.yaml
      - kubectl apply -f app.yaml
  exact-path-not-applied:
    earns: [deployment, cronjob]
    do:
      - >-
        sed -i -e 's|{old}|apps/v1|' -e 's|v1beta1|v1|' -e '/servicePort/d'
        -e 's|^  template:|  selector: {matchLabels: {app: {app}}}\n  template:|'
        -e 's|backend:|pathType: Exact\n            backend:|'
        -e 's|serviceName: .*|service: {name: {app}, port: {number: {port}}}|' app.yaml
  created-by-hand:
    earns: []
    do:
      - kubectl -n {ns} create deployment {app} --image=nginx:1.27 --replicas={replicas}
      - kubectl -n {ns} expose deployment {app} --port={port} --target-port=80
      - kubectl -n {ns} create ingress {app} --rule='{app}.local/*={app}:{port}'
      - kubectl -n {ns} create cronjob reindex --image=busybox:1.36 --schedule='30 {hour} * * *' -- echo reindexed
  changed-settings:
    earns: [deployment, applied]
    do:
      - >-
        sed -i -e 's|{old}|apps/v1|' -e 's|v1beta1|v1|' -e '/servicePort/d' -e 's|port: {port}|port: 80|'
        -e 's|^  template:|  selector: {matchLabels: {app: {app}}}\n  template:|'
        -e 's|backend:|pathType: Prefix\n            backend:|' -e 's|^  schedule:|  suspend: true\n  schedule:|'
        -e 's|serviceName: .*|service: {name: {app}, port: {number: 80}}|' app.yaml
      - kubectl apply -f app.yaml
