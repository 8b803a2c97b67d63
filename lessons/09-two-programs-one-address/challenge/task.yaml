topic: workloads
level: easy
kind: build
minutes: 4
lab: {scenario: default, adds: ./images.yaml, control_plane: 1}
choices:
  app: [orders, reviews, refunds]
  folder: [/inbox, /source, /input]
setup: [kubectl apply -f app.yaml]
files: [app.yaml]
healthy: ["{app}", solo]
may_break:
  replicas solo: Only one tickets container may run.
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
        !deployment("{app}").images.exists(i, i.contains("backup"))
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
  - &inside "sed -i 's/tickets/backup/' app.yaml"
  - &path "sed -i 's|/tmp|{folder}|' app.yaml"
  - &one "sed -i '/name: solo/,$s/replicas: 2/replicas: 1/' app.yaml"
  - &apart "sed -i '$s/backup/tickets/' app.yaml"
  - &apply kubectl apply -f app.yaml
also:
  - - &patch >-
      kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"containers":[
      {"name":"helper","image":"ghcr.io/shop/backup:1.0","volumeMounts":[{"name":"files","mountPath":"{folder}"}]}]}}}}'
    - kubectl set image deployment/solo solo=ghcr.io/shop/tickets:1.0
    - kubectl scale deployment solo --replicas=1
partial:
  a-bare-pod:
    earns: [called, shared]
    do: [*patch, kubectl delete deployment solo, "kubectl run tickets --image=ghcr.io/shop/tickets:1.0"]
    says: {single: bare}
  two-replicas:
    earns: [called, shared]
    do: [*inside, *path, *apart, *apply]
    says: {single: several}
  the-apps-label:
    earns: []
    do: ["kubectl run tickets --image=ghcr.io/shop/tickets:1.0 --labels=app={app}"]
    says: {called: label}
  only-the-count:
    earns: []
    do: [*one, *apply]
    says: {called: apart, shared: absent, single: inside}
  no-mount:
    earns: [called]
    do:
      - *inside
      - *apply
      - >-
        kubectl patch deployment {app} --type=json
        -p '[{"op":"remove","path":"/spec/template/spec/containers/1/volumeMounts"}]'
    says: {shared: unmounted}
  the-apps-path:
    earns: [called, single]
    do: [*inside, "sed -i 's|/tmp|/data|' app.yaml", *one, *apart, *apply]
    says: {shared: path}
