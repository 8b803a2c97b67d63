topic: workloads
level: medium
kind: build
minutes: 8
lesson: two-programs-one-address
choices:
  ns: [marketing, campaigns, events, brand]
  app: [landing, promo, signup, lookbook]
  init: [render, prepare, build-page]
  replicas: ["2", "3"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
checks:
  init:
    points: 2
    expect: >-
      deployment("{ns}/{app}").ready == {replicas}
      && object("Deployment", "{ns}/{app}").spec.template.spec.initContainers.exists(c,
      c.name == "{init}" && c.image.endsWith("busybox:1.37"))
      && pods("{ns}/{app}").filter(p, p.ready && log("{ns}/" + p.name, "{init}").contains("Wrote")).size() == {replicas}
    within: 10s
    near:
      missing: &missing '!has(object("Deployment", "{ns}/{app}").spec.template.spec.initContainers)'
      not-finished: pods("{ns}/{app}").exists(p, p.status.startsWith("Init:"))
    values:
      containers: object("Deployment", "{ns}/{app}").spec.template.spec.initContainers.map(c, c.name + " (" + c.image + ")")
      count: deployment("{ns}/{app}").ready
      output: log("{ns}/{app}", "{init}")
  page:
    points: 2
    given: &has-init >-
      object("Deployment", "{ns}/{app}").spec.template.spec.initContainers.exists(c,
      log("{ns}/{app}", c.name).contains("Wrote"))
    do:
      - &client kubectl run grader-client --image=curlimages/curl:8.10.1 --command -- sleep infinity
      - >-
        kubectl cordon -l kubernetes.io/hostname!=$(kubectl -n {ns} get pods -o json
        | jq -r '[.items[] | select(.status.phase == "Running")][0].spec.nodeName')
      - kubectl -n {ns} delete pods --all
    expect: >-
      pods("{ns}/{app}").filter(p, p.ready
      && request("http://" + p.ip, "grader-client").body.contains("Served by " + p.name)).size() == {replicas}
    within: 30s
    near:
      missing: *missing
      shared: &shared >-
        pods("{ns}/{app}").exists(p, p.ready && pods("{ns}/{app}").exists(other, other.name != p.name
        && request("http://" + p.ip, "grader-client").body.contains(other.name)))
      default-page: request("http://" + pods("{ns}/{app}").filter(p, p.ready)[0].ip, "grader-client").body.contains("Welcome to nginx")
    values:
      body: request("http://" + pods("{ns}/{app}").filter(p, p.ready)[0].ip, "grader-client").body
  update:
    points: 2
    given: *has-init
    do:
      - *client
      - kubectl replace -f marker.yaml
      - kubectl -n {ns} delete pods --all
    expect: >-
      pods("{ns}/{app}").filter(p, p.ready
      && request("http://" + p.ip, "grader-client").body.contains("New design from " + p.name)).size() == {replicas}
    within: 40s
    near:
      missing: *missing
      shared: *shared
      old-page: request("http://" + pods("{ns}/{app}").filter(p, p.ready)[0].ip, "grader-client").body.contains("Served by")
    values:
      body: request("http://" + pods("{ns}/{app}").filter(p, p.ready)[0].ip, "grader-client").body
  script:
    unchanged:
      - object("ConfigMap", "{ns}/{app}-scripts").data
    near:
      changed: "true"
solution:
  - kubectl -n {ns} describe configmap {app}-scripts
  - |
    cat > patch.yaml <<EOF
    spec:
      template:
        spec:
          initContainers:
            - name: {init}
              image: busybox:1.37
              command: [sh, /scripts/render.sh, /site]
              volumeMounts:
                - name: scripts
                  mountPath: /scripts
                - name: site
                  mountPath: /site
          containers:
            - name: nginx
              volumeMounts:
                - name: site
                  mountPath: /usr/share/nginx/html
          volumes:
            - name: scripts
              configMap:
                name: {app}-scripts
            - name: site
              emptyDir: {}
    EOF
  - kubectl -n {ns} patch deployment {app} --patch-file=patch.yaml
  - kubectl -n {ns} rollout status deployment/{app}
also:
  - - |
      kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"{init}","image":"busybox:1.37","workingDir":"/out","command":["sh","-c","/opt/render.sh ."],"volumeMounts":[{"name":"code","mountPath":"/opt"},{"name":"html","mountPath":"/out"}]}],"containers":[{"name":"nginx","volumeMounts":[{"name":"html","mountPath":"/usr/share/nginx/html/index.html","subPath":"index.html","readOnly":true}]}],"volumes":[{"name":"code","configMap":{"name":"{app}-scripts","defaultMode":493}},{"name":"html","emptyDir":{"medium":"Memory"}}]}}}}'
partial:
  nothing-shared:
    earns: [init]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{
        "initContainers":[{"name":"{init}","image":"busybox:1.37","command":["sh","/opt/render.sh","/tmp"],
        "volumeMounts":[{"name":"code","mountPath":"/opt"}]}],
        "volumes":[{"name":"code","configMap":{"name":"{app}-scripts"}}]}}}}'
  renders-in-nginx:
    earns: []
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{
        "initContainers":[{"name":"{init}","image":"busybox:1.37","command":["true"]}],
        "containers":[{"name":"nginx","volumeMounts":[{"name":"code","mountPath":"/opt"}],
        "lifecycle":{"postStart":{"exec":{"command":["sh","/opt/render.sh","/usr/share/nginx/html"]}}}}],
        "volumes":[{"name":"code","configMap":{"name":"{app}-scripts"}}]}}}}'
  host-path:
    earns: [init, update]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{
        "initContainers":[{"name":"{init}","image":"busybox:1.37","command":["sh","/opt/render.sh","/out"],
        "volumeMounts":[{"name":"code","mountPath":"/opt"},{"name":"html","mountPath":"/out"}]}],
        "containers":[{"name":"nginx","volumeMounts":[{"name":"html","mountPath":"/usr/share/nginx/html"}]}],
        "volumes":[{"name":"code","configMap":{"name":"{app}-scripts"}},{"name":"html","hostPath":{"path":"/mnt/html"}}]}}}}'
