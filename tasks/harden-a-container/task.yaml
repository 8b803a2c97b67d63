topic: configuration
level: medium
kind: build
minutes: 8
choices:
  ns: [support, community, newsroom]
  app: [helpdesk, handbook, bulletin]
  uid: ["10001", "12000", "20500"]
  gid: ["3000", "4500", "6100"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
checks:
  user:
    points: 2
    do:
      - kubectl -n {ns} exec deployment/{app} -- id > id.txt
    expect: file("id.txt").matches("^uid={uid}[ (].*gid={gid}[ (]")
    within: 1s
    near:
      overridden: >-
        has(object("Deployment", "{ns}/{app}").spec.template.spec.securityContext.runAsUser)
        && object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c, c.securityContext.runAsUser == 0)
      root: file("id.txt").startsWith("uid=0")
    values:
      id: file("id.txt")
  privileges:
    points: 2
    expect: >-
      object("Deployment", "{ns}/{app}").spec.template.spec.containers.all(c,
      c.securityContext.allowPrivilegeEscalation == false
      && c.securityContext.capabilities.drop.exists(name, name in ["ALL", "all"])
      && (!has(c.securityContext.capabilities.add) || size(c.securityContext.capabilities.add) == 0))
    within: 1s
    near:
      added: >-
        object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c,
        size(c.securityContext.capabilities.add) > 0)
      not-dropped: >-
        object("Deployment", "{ns}/{app}").spec.template.spec.containers.all(c,
        c.securityContext.allowPrivilegeEscalation == false)
      escalates: >-
        object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c, !has(c.securityContext)
        || !has(c.securityContext.allowPrivilegeEscalation) || c.securityContext.allowPrivilegeEscalation)
  read-only:
    points: 2
    do:
      - kubectl -n {ns} exec deployment/{app} -- touch /grader-test > touch.txt 2>&1
    expect: >-
      file("touch.txt").contains("Read-only file system")
      && (!has(object("Deployment", "{ns}/{app}").spec.template.spec.volumes)
      || object("Deployment", "{ns}/{app}").spec.template.spec.volumes.all(v, !has(v.hostPath)))
    within: 1s
    near:
      host-path: object("Deployment", "{ns}/{app}").spec.template.spec.volumes.exists(v, has(v.hostPath))
      writable: file("touch.txt") == "" || file("touch.txt").contains("Permission denied")
    values:
      output: file("touch.txt")
  serving:
    do:
      - kubectl -n {ns} run grader-client --image=curlimages/curl:8.10.1 --command -- sleep infinity
    expect: >-
      deployment("{ns}/{app}").ready == 2 && deployment("{ns}/{app}").updated == 2
      && pods("{ns}/{app}").all(p, p.ready)
      && deployment("{ns}/{app}").image in ["nginxinc/nginx-unprivileged:1.27", "docker.io/nginxinc/nginx-unprivileged:1.27"]
      && request("http://{app}", "{ns}/grader-client").code == 200
    within: 20s
    near:
      crashing: >-
        pods("{ns}/{app}").exists(p, !p.ready && p.restarts > 0 && log("{ns}/" + p.name).contains("Read-only file system"))
      exits: pods("{ns}/{app}").exists(p, !p.ready && p.restarts > 0)
    values:
      count: deployment("{ns}/{app}").ready
      updated: deployment("{ns}/{app}").updated
      image: deployment("{ns}/{app}").image
      code: request("http://{app}", "{ns}/grader-client").code
solution:
  - |
    cat > patch.yaml <<EOF
    spec:
      template:
        spec:
          containers:
            - name: web
              securityContext:
                runAsUser: {uid}
                runAsGroup: {gid}
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  add: null
                  drop: [ALL]
              volumeMounts:
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: tmp
              emptyDir: {}
    EOF
  - kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
  - kubectl -n {ns} rollout status deployment {app}
  - kubectl -n {ns} exec deployment/{app} -- id
also:
  - - >-
      kubectl -n {ns} patch deployment {app} --type=merge -p
      '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":{uid},"runAsGroup":{gid},"runAsNonRoot":true,"fsGroup":77},
      "volumes":[{"name":"scratch","emptyDir":{"medium":"Memory"}}],
      "containers":[{"name":"nginx","image":"docker.io/nginxinc/nginx-unprivileged:1.27",
      "volumeMounts":[{"name":"scratch","mountPath":"/tmp/"}],"readinessProbe":{"tcpSocket":{"port":8080}},
      "securityContext":{"allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"add":[],"drop":["ALL"]}}}]}}}}'
partial:
  user-only:
    earns: [user]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsUser":{uid},"runAsGroup":{gid}}}]}}}}'
  pod-level-user:
    says: {user: overridden}
    earns: []
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p
        '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":{uid},"runAsGroup":{gid}}}}}}'
  never-starts:
    says: {user: stuck-rollout, read-only: stuck-rollout, serving: crashing}
    earns: []
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsUser":{uid},"runAsGroup":{gid},
        "allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"add":null,"drop":["ALL"]}}}]}}}}'
  host-path:
    earns: [user]
    do:
      - >-
        kubectl -n {ns} patch deployment {app} -p
        '{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","hostPath":{"path":"/tmp"}}],
        "containers":[{"name":"web","volumeMounts":[{"name":"tmp","mountPath":"/tmp"}],
        "securityContext":{"runAsUser":{uid},"runAsGroup":{gid},"readOnlyRootFilesystem":true}}]}}}}'
