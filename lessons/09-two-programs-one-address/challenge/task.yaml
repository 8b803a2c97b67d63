topic: workloads
level: easy
kind: build
minutes: 4
lab: {scenario: default, adds: ./images.yaml, control_plane: 1}
choices:
  app: [orders, reviews, refunds]
  folder: [/inbox, /source, /input]
setup: [kubectl apply -f app.yaml]
files: [app.yaml, separate.yaml]
healthy: ["{app}", tickets]
checks:
  called:
    points: 1
    do: [wait 5s]
    expect: request("http://localhost:9100/", "{app}").body.startsWith("backup")
    within: 5s
    near:
      label: &label >-
        objects("Pod", "app={app}").exists(p, p.spec.containers.all(c, c.image.contains("tickets")))
      apart: >-
        deployment("{app}").images.size() == 1
        && objects("Pod").exists(p, p.spec.containers.size() == 1 && p.spec.containers[0].image.contains("backup"))
  shared:
    points: 1
    do: ["kubectl delete pod -l app={app}", wait 30s]
    expect: >-
      [object("Deployment", "{app}").spec.template.spec].exists(s, (s.containers + (has(s.initContainers) ? s.initContainers : [])).exists(c,
      c.image.contains("backup") && file("{app}", "{folder}/today.txt", c.name).contains("42 {app}")))
    within: 10s
    near:
      absent: '!deployment("{app}").images.exists(i, i.contains("backup"))'
      unmounted: >-
        [object("Deployment", "{app}").spec.template.spec].exists(s, (s.containers + (has(s.initContainers) ? s.initContainers : [])).exists(c,
        c.image.contains("backup") && !has(c.volumeMounts)))
      path: >-
        [object("Deployment", "{app}").spec.template.spec].exists(s, (s.containers + (has(s.initContainers) ? s.initContainers : [])).exists(c,
        c.image.contains("backup") && !c.volumeMounts.exists(m, m.mountPath in ["{folder}", "{folder}/"])))
  single:
    points: 1
    do: [kubectl delete pods --all, wait 30s]
    expect: >-
      objects("Pod").filter(p, pod(p.metadata.name).ready
      && (p.spec.containers + (has(p.spec.initContainers) ? p.spec.initContainers : [])).exists(c, c.image.contains("tickets"))).size() == 1
    within: 10s
    near:
      bare: 'objects("Pod").all(p, !p.spec.containers.exists(c, c.image.contains("tickets")))'
      inside: deployment("{app}").images.exists(i, i.contains("tickets"))
      several: objects("Pod").filter(p, p.spec.containers.exists(c, c.image.contains("tickets"))).size() > 1
  serving:
    expect: deployment("{app}").replicas == 2 && request("http://localhost:8080/", "{app}").body.startsWith("{app}")
    within: 5s
    near:
      label: *label
result:
  checks: [shared]
  measure: >-
    objects("Pod", "app={app}").filter(p, (p.spec.containers + (has(p.spec.initContainers) ? p.spec.initContainers : [])).exists(c,
    c.image.contains("backup") && file(p.metadata.name, "{folder}/today.txt", c.name) != "")).size()
  better: higher
solution:
  - |-
    kubectl apply -f - <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {app}
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: {app}
      template:
        metadata:
          labels:
            app: {app}
        spec:
          volumes:
            - name: files
              emptyDir: {}
          containers:
            - name: {app}
              image: ghcr.io/shop/{app}:1.0
              volumeMounts:
                - name: files
                  mountPath: /data
            - name: backup
              image: ghcr.io/shop/backup:1.0
              volumeMounts:
                - name: files
                  mountPath: {folder}
    EOF
  - |-
    kubectl apply -f - <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: tickets
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: tickets
      template:
        metadata:
          labels:
            app: tickets
        spec:
          containers:
            - name: tickets
              image: ghcr.io/shop/tickets:1.0
    EOF
also:
  - - >-
        kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[
        {"name":"helper","image":"ghcr.io/shop/backup:1.0","volumeMounts":[{"name":"files","mountPath":"{folder}"}]}]}}}}'
    - kubectl create deployment numbers --image=ghcr.io/shop/tickets:1.0
partial:
  a-bare-pod:
    earns: []
    do: ["kubectl run tickets --image=ghcr.io/shop/tickets:1.0"]
    says: {single: bare}
  two-replicas:
    earns: []
    do: ["kubectl create deployment tickets --image=ghcr.io/shop/tickets:1.0 --replicas=2"]
    says: {single: several}
  the-apps-label:
    earns: []
    do: ["kubectl run tickets --image=ghcr.io/shop/tickets:1.0 --labels=app={app}"]
    says: {called: label}
  a-second-pod:
    earns: []
    do: ["kubectl create deployment backup --image=ghcr.io/shop/backup:1.0"]
    says: {called: apart, shared: absent}
  everything-in-one-pod:
    earns: [called, shared]
    do:
      - >-
        kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[
        {"name":"helper","image":"ghcr.io/shop/backup:1.0","volumeMounts":[{"name":"files","mountPath":"{folder}"}]},
        {"name":"tickets","image":"ghcr.io/shop/tickets:1.0"}]}}}}'
    says: {single: inside}
  no-mount:
    earns: [called]
    do:
      - >-
        kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[
        {"name":"helper","image":"ghcr.io/shop/backup:1.0"}]}}}}'
    says: {shared: unmounted}
  the-apps-path:
    earns: [called]
    do:
      - >-
        kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[
        {"name":"helper","image":"ghcr.io/shop/backup:1.0","volumeMounts":[{"name":"files","mountPath":"/data"}]}]}}}}'
    says: {shared: path}
  the-apps-path-beside-tickets:
    earns: [called]
    do:
      - >-
        kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[
        {"name":"helper","image":"ghcr.io/shop/backup:1.0","volumeMounts":[{"name":"files","mountPath":"/data"}]},
        {"name":"tickets","image":"ghcr.io/shop/tickets:1.0"}]}}}}'
    says: {shared: path, single: inside}
