topic: workloads
level: hard
kind: build
minutes: 10
lesson: run-a-statefulset
choices:
  ns: [storage, delivery, downloads, packages]
  app: [shard, mirror, blobs, chunks]
  service: [peers, members, ring]
  path: [/data, /srv/files, /var/lib/store]
  size: [1Gi, 2Gi, 4Gi]
cases:
  - {replicas: "2", last: "1", more: "3", ordinals: "0, 1"}
  - {replicas: "3", last: "2", more: "4", ordinals: "0, 1, 2"}
setup:
  - kubectl create namespace {ns}
healthy: ["{ns}/{app}"]
checks:
  replicas:
    points: 1
    expect: >-
      object("StatefulSet", "{ns}/{app}").spec.replicas == {replicas}
      && object("StatefulSet", "{ns}/{app}").spec.template.spec.containers.exists(c, c.image.endsWith("nginx:1.27"))
      && [{ordinals}].all(n, pod("{ns}/{app}-" + string(n)).ready)
    within: 20s
    near:
      missing: &missing '!object("StatefulSet", "{ns}/{app}").exists'
    values:
      ready: pods("{ns}/{app}").filter(p, p.ready).map(p, p.name)
      images: object("StatefulSet", "{ns}/{app}").spec.template.spec.containers.map(c, c.image)
  names:
    points: 2
    given: object("StatefulSet", "{ns}/{app}").exists && object("Service", "{ns}/{service}").spec.clusterIP == "None"
    do:
      - kubectl run grader-client --image=curlimages/curl:8.10.1 --command -- sleep infinity
      - kubectl -n {ns} delete pods --all
    expect: >-
      [{ordinals}].all(n, pod("{ns}/{app}-" + string(n)).ready)
      && [{ordinals}].all(n,
      request("http://{app}-" + string(n) + ".{service}.{ns}.svc.cluster.local", "grader-client").pod == "{app}-" + string(n))
    near:
      no-service: '!service("{ns}/{service}").exists'
      not-headless: object("Service", "{ns}/{service}").spec.clusterIP != "None"
      service-name: >-
        !has(object("StatefulSet", "{ns}/{app}").spec.serviceName)
        || object("StatefulSet", "{ns}/{app}").spec.serviceName != "{service}"
      no-endpoints: service("{ns}/{service}").endpoints == 0 && pod("{ns}/{app}-0").ready
      not-ready: '![{ordinals}].all(n, pod("{ns}/{app}-" + string(n)).ready)'
    values:
      pods: >-
        [{ordinals}].map(n, request("http://{app}-" + string(n) + ".{service}.{ns}.svc.cluster.local", "grader-client").pod)
  data:
    points: 3
    # A replacement pod often lands on the same node, so the test file alone wouldn't reveal a hostPath volume.
    given: >-
      pod("{ns}/{app}-0").ready
      && object("StatefulSet", "{ns}/{app}").spec.template.spec.containers.exists(c, has(c.volumeMounts)
      && c.volumeMounts.exists(m, m.mountPath in ["{path}", "{path}/"]
      && object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates.exists(t, t.metadata.name == m.name)))
      && !objects("PersistentVolume").exists(v, has(v.spec.hostPath) && !has(v.spec.nodeAffinity)
      && has(v.spec.claimRef) && v.spec.claimRef.name.endsWith("-{app}-0") && v.status.phase == "Bound")
    do:
      - for n in $(seq 0 {last}); do kubectl -n {ns} exec {app}-$n -- sh -c "echo {app}-$n > {path}/grader.txt"; done
      - kubectl -n {ns} delete pods --all
    expect: >-
      [{ordinals}].all(n, file("{ns}/{app}-" + string(n), "{path}/grader.txt").startsWith("{app}-" + string(n)))
    near:
      missing: *missing
      no-template: &no-template '!has(object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates)'
      not-mounted: >-
        !object("StatefulSet", "{ns}/{app}").spec.template.spec.containers.exists(c, has(c.volumeMounts)
        && c.volumeMounts.exists(m, m.mountPath in ["{path}", "{path}/"]
        && object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates.exists(t, t.metadata.name == m.name)))
      host-path: >-
        objects("PersistentVolume").exists(v, has(v.spec.hostPath) && !has(v.spec.nodeAffinity)
        && has(v.spec.claimRef) && v.spec.claimRef.name.endsWith("-{app}-0") && v.status.phase == "Bound")
    values:
      texts: '[{ordinals}].map(n, file("{ns}/{app}-" + string(n), "{path}/grader.txt"))'
  growth:
    points: 2
    given: object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates.size() > 0 && pod("{ns}/{app}-0").ready
    do:
      - kubectl -n {ns} scale statefulset {app} --replicas={more}
    expect: >-
      pod("{ns}/{app}-{replicas}").ready
      && object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates.exists(t,
      quantity(t.spec.resources.requests.storage) == quantity("{size}")
      && object("PersistentVolumeClaim", "{ns}/" + t.metadata.name + "-{app}-{replicas}").status.phase == "Bound")
    near:
      missing: *missing
      no-template: *no-template
      wrong-size: >-
        object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates.all(t,
        quantity(t.spec.resources.requests.storage) != quantity("{size}"))
    values:
      status: pod("{ns}/{app}-{replicas}").status
      request: object("StatefulSet", "{ns}/{app}").spec.volumeClaimTemplates.map(t, t.spec.resources.requests.storage)
solution:
  - |
    kubectl -n {ns} apply -f - <<EOF
    apiVersion: v1
    kind: Service
    metadata:
      name: {service}
    spec:
      clusterIP: None
      selector:
        app: {app}
      ports:
        - port: 80
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: {app}
    spec:
      serviceName: {service}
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
            - name: nginx
              image: nginx:1.27
              volumeMounts:
                - name: data
                  mountPath: {path}
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: {size}
    EOF
  - kubectl -n {ns} rollout status statefulset/{app}
  - kubectl -n {ns} get pods,pvc
also:
  - - &shared-storage |
      kubectl -n {ns} apply -f - <<EOF
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: {app}}
      spec:
        serviceName: {service}
        replicas: {replicas}
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: {service}}}
        template:
          metadata: {labels: {app: {service}}}
          spec:
            containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: disk, mountPath: {path}}]}]
        volumeClaimTemplates:
          - metadata: {name: disk}
            spec: {storageClassName: nfs-csi, accessModes: [ReadWriteMany], resources: {requests: {storage: {size}}}}
      EOF
    - kubectl -n {ns} create service clusterip {service} --clusterip=None
  # The size in bytes.
  - - >-
      kubectl create deployment {service} --image=nginx:1.27 --replicas={replicas} --dry-run=client -o json
      | jq 'del(.status, .spec.strategy) | .kind = "StatefulSet" | .metadata.name = "{app}" | .spec.serviceName = "{service}"
      | .spec.template.spec.containers[0].volumeMounts = [{"name": "disk", "mountPath": "{path}"}]
      | .spec.volumeClaimTemplates = [{"metadata": {"name": "disk"}, "spec": {"accessModes": ["ReadWriteOnce"],
      "resources": {"requests": {"storage": (("{size}" | .[0:1] | tonumber) * 1073741824)}}}}]'
      | kubectl -n {ns} create -f -
    - kubectl -n {ns} create service clusterip {service} --clusterip=None
partial:
  ordinary-service:
    earns: [replicas, data, growth]
    do:
      - *shared-storage
      - kubectl -n {ns} create service clusterip {service} --tcp=80
  host-path:
    earns: [replicas, growth]
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: {app}}
        spec:
          replicas: {replicas}
          selector: {matchLabels: {app: {service}}}
          template:
            metadata: {labels: {app: {service}}}
            spec:
              containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: disk, mountPath: {path}}]}]
              volumes: [{name: disk, hostPath: {path: /mnt/disk}}]
          volumeClaimTemplates:
            - metadata: {name: unused}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {size}}}}
        EOF
      - kubectl -n {ns} create service clusterip {service} --clusterip=None
  host-path-volumes:
    earns: [replicas]
    do:
      - >-
        for n in $(seq 0 {last}); do echo '{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"disk-NUMBER"},
        "spec":{"storageClassName":"manual","accessModes":["ReadWriteOnce"],"capacity":{"storage":"{size}"},
        "hostPath":{"path":"/mnt/disk-NUMBER"}}}' | sed "s/NUMBER/$n/g" | kubectl create -f -; done
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: {app}}
        spec:
          replicas: {replicas}
          selector: {matchLabels: {app: {service}}}
          template:
            metadata: {labels: {app: {service}}}
            spec:
              containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: disk, mountPath: {path}}]}]
          volumeClaimTemplates:
            - metadata: {name: disk}
              spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: {size}}}}
        EOF
