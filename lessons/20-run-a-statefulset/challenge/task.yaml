topic: workloads
level: easy
kind: build
minutes: 5
choices:
  app: [photos, invoices, manuals]
  service: [peers, members, ring]
files: [store.yaml]
setup: [kubectl apply -f store.yaml]
healthy: ["{app}"]
checks:
  data:
    points: 2
    do:
      - for n in 0 1; do kubectl exec {app}-$n -- sh -c "echo pod-$n > /data/owner"; done
      - wait 3s
      - kubectl delete pod {app}-0 {app}-1
    # A replacement often lands on the same node, so the files alone wouldn't reveal a hostPath volume.
    expect: >-
      ["0", "1"].all(n, file("{app}-" + n, "/data/owner").startsWith("pod-" + n))
      && objects("pvc").filter(c, c.status.phase == "Bound").size() >= 2
    within: 30s
    near:
      stopped: '!pod("{app}-0").ready || !pod("{app}-1").ready'
      shared: file("{app}-0", "/data/owner").startsWith("pod-1")
  names:
    points: 2
    do: ["kubectl run name-check --image=curlimages/curl:8.10.1 --command -- sleep infinity"]
    expect: '["{app}-0", "{app}-1"].all(p, request("http://" + p + ".{service}", "name-check").pod == p)'
    within: 15s
    near:
      misnamed: '!service("{service}").exists && objects("Service").exists(s, s.metadata.name != "kubernetes")'
      missing: '!service("{service}").exists'
      address: object("Service", "{service}").spec.clusterIP != "None"
    values:
      created: objects("Service").map(s, s.metadata.name).filter(name, name != "kubernetes")
result:
  do:
    - for n in 0 1; do kubectl exec {app}-$n -- sh -c "echo pod-$n > /data/owner"; done
    - kubectl delete pod {app}-0 {app}-1
    - wait 30s
  measure: >-
    ["0", "1"].filter(n, !file("{app}-" + n, "/data/owner").startsWith("pod-" + n)).size()
solution:
  - &delete kubectl delete statefulset {app}
  - &claims |
    kubectl apply -f - <<EOF
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: {app}
    spec:
      replicas: 2
      serviceName: {service}
      selector:
        matchLabels: {app: {app}}
      template:
        metadata:
          labels: {app: {app}}
        spec:
          containers:
            - name: store
              image: nginx:1.27
              volumeMounts:
                - {name: data, mountPath: /data}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
    EOF
  - &headless |
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: Service
    metadata:
      name: {service}
    spec:
      clusterIP: None
      selector: {app: {app}}
      ports: [{port: 80}]
    EOF
also:
  - - kubectl create service clusterip {service} --clusterip=None
    - kubectl set selector service {service} app={app}
    - *delete
    - *claims
partial:
  one-shared-claim:
    earns: [names]
    says: {data: shared}
    do:
      - *headless
      - |
        kubectl apply -f - <<EOF
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: shared}
        spec: {storageClassName: nfs-csi, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
        EOF
      - "sed 's/emptyDir: ../persistentVolumeClaim: {claimName: shared}/' store.yaml | kubectl apply -f -"
  named-after-the-app:
    earns: []
    says: {names: misnamed}
    do: ["kubectl create service clusterip {app} --clusterip=None"]
  ordinary-service:
    earns: []
    says: {names: address}
    do: ["kubectl create service clusterip {service} --tcp=80"]
