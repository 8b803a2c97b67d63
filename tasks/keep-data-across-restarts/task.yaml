topic: workloads
level: medium
kind: build
minutes: 7
lesson: keep-data-in-a-volume
choices:
  ns: [helpdesk, intranet, community, training]
  app: [wiki, forum, gallery, tickets]
  path: [/srv/uploads, /var/lib/uploads, /data/uploads]
cases:
  - {size: 1Gi, mebibytes: 1024Mi, bytes: "1073741824"}
  - {size: 2Gi, mebibytes: 2048Mi, bytes: "2147483648"}
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
checks:
  claim:
    points: 1
    expect: >-
      object("PersistentVolumeClaim", "{ns}/{app}-uploads").status.phase == "Bound"
      && quantity(object("PersistentVolumeClaim", "{ns}/{app}-uploads").spec.resources.requests.storage) == quantity("{size}")
    within: 10s
    near:
      missing: '!object("PersistentVolumeClaim", "{ns}/{app}-uploads").exists'
    values:
      phase: object("PersistentVolumeClaim", "{ns}/{app}-uploads").status.phase
      request: object("PersistentVolumeClaim", "{ns}/{app}-uploads").spec.resources.requests.storage
  replaced:
    points: 3
    given: &uses-claim >-
      deployment("{ns}/{app}").ready == 1
      && object("Deployment", "{ns}/{app}").spec.template.spec.volumes.exists(v,
      has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName == "{app}-uploads"
      && object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c, has(c.volumeMounts)
      && c.volumeMounts.exists(m, m.name == v.name && "{path}/".startsWith(m.mountPath))))
    do:
      - kubectl -n {ns} exec deployment/{app} -- sh -c 'echo still here > {path}/grader.txt'
      - kubectl -n {ns} delete pods --all
    expect: file("{ns}/{app}", "{path}/grader.txt").contains("still here")
    within: 30s
    near:
      not-ready: deployment("{ns}/{app}").ready != 1
      no-claim: &no-claim >-
        !has(object("Deployment", "{ns}/{app}").spec.template.spec.volumes)
        || !object("Deployment", "{ns}/{app}").spec.template.spec.volumes.exists(v,
        has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName == "{app}-uploads"
        && object("Deployment", "{ns}/{app}").spec.template.spec.containers.exists(c, has(c.volumeMounts)
        && c.volumeMounts.exists(m, m.name == v.name && "{path}/".startsWith(m.mountPath))))
      host-path: &host-path >-
        objects("PersistentVolume").exists(v, has(v.spec.hostPath) && !has(v.spec.nodeAffinity)
        && v.metadata.name == object("PersistentVolumeClaim", "{ns}/{app}-uploads").spec.volumeName)
    values:
      text: file("{ns}/{app}", "{path}/grader.txt")
      count: deployment("{ns}/{app}").ready
  moved:
    points: 2
    given: *uses-claim
    do:
      - kubectl -n {ns} exec deployment/{app} -- sh -c 'echo still here > {path}/grader.txt'
      - >-
        kubectl cordon $(kubectl -n {ns} get pods -o json
        | jq -r '[.items[] | select(.metadata.ownerReferences[0].kind == "ReplicaSet" and (.metadata.name | startswith("{app}-")))][0].spec.nodeName')
      - kubectl -n {ns} delete pods --all
    expect: >-
      pods("{ns}/{app}").exists(p, p.ready && !node(p.node).cordoned
      && file("{ns}/" + p.name, "{path}/grader.txt").contains("still here"))
    within: 40s
    near:
      no-claim: *no-claim
      host-path: *host-path
      pending: pods("{ns}/{app}").exists(p, p.node == "")
      pinned: pods("{ns}/{app}").exists(p, node(p.node).cordoned)
    values:
      text: file("{ns}/{app}", "{path}/grader.txt")
solution:
  - kubectl get storageclasses
  - |
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: {app}-uploads
      namespace: {ns}
    spec:
      storageClassName: nfs-csi
      accessModes: [ReadWriteMany]
      resources:
        requests:
          storage: {size}
    EOF
  - &mount >-
    kubectl -n {ns} patch deployment {app} --type=merge
    -p '{"spec":{"template":{"spec":{"volumes":[{"name":"uploads","persistentVolumeClaim":{"claimName":"{app}-uploads"}}]}}}}'
  - kubectl -n {ns} rollout status deployment/{app}
also:
  - - kubectl -n {ns} delete deployment {app}
    - |
      kubectl -n {ns} apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {app}-uploads}
      spec: {storageClassName: nfs-csi, accessModes: [ReadWriteOnce], resources: {requests: {storage: {mebibytes}}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}}
      spec:
        strategy: {type: Recreate}
        selector: {matchLabels: {role: files}}
        template:
          metadata: {labels: {role: files}}
          spec:
            containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: {path}/, subPath: files}]}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: {app}-uploads}}]
      EOF
  - - |
      kubectl -n {ns} apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {app}-uploads}
      spec: {storageClassName: nfs-csi, accessModes: [ReadWriteOnce], resources: {requests: {storage: "{bytes}"}}}
      EOF
    - *mount
partial:
  local-storage:
    earns: [claim, replaced]
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: {app}-uploads}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {size}}}}
        EOF
      - *mount
  host-path:
    earns: [claim]
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: {app}-uploads}
        spec: {storageClassName: nfs-csi, accessModes: [ReadWriteOnce], resources: {requests: {storage: {size}}}}
        EOF
      - >-
        kubectl -n {ns} patch deployment {app} --type=merge
        -p '{"spec":{"template":{"spec":{"nodeName":"worker-1","volumes":[{"name":"uploads","hostPath":{"path":"/mnt/uploads"}},
        {"name":"unused","persistentVolumeClaim":{"claimName":"{app}-uploads"}}]}}}}'
