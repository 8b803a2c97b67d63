# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 31
minutes: 16
picture: pod-security
lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
figures: [security photos]
earned: [security-context, pod-security]
links:
  - concepts/security/pod-security-standards
  - concepts/security/pod-security-admission

controls:
  privileged:
    kind: switch
    value: object("Deployment", "photos").spec.template.spec.containers[0].securityContext.privileged
    runs:
      on: ["sh secure.sh 'privileged: true'"]
      off: [&unprivileged "sh secure.sh 'privileged: false'"]
  capabilities:
    kind: switch
    value: '!("ALL" in object("Deployment", "photos").spec.template.spec.containers[0].securityContext.capabilities.drop)'
    runs:
      on: ["sh secure.sh 'capabilities: {drop: []}'"]
      off: [&drop "sh secure.sh 'capabilities: {drop: [ALL]}'"]
  read-only:
    kind: switch
    value: object("Deployment", "photos").spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
    runs:
      on: [&read-only "sh secure.sh 'readOnlyRootFilesystem: true'"]
      off: ["sh secure.sh 'readOnlyRootFilesystem: false'"]
  non-root:
    kind: switch
    value: '[object("Deployment", "photos").spec.template.spec.containers[0].securityContext].all(c, has(c.runAsNonRoot) && c.runAsNonRoot)'
    runs:
      on: [&non-root "sh secure.sh 'runAsNonRoot: true'"]
      off: ["sh secure.sh 'runAsNonRoot: false'"]
  level:
    kind: choice
    options: [privileged, baseline, restricted]
    value: >-
      "pod-security.kubernetes.io/enforce" in object("Namespace", "default").metadata.labels
      ? object("Namespace", "default").metadata.labels["pod-security.kubernetes.io/enforce"] : "privileged"
    run: ["kubectl label namespace default pod-security.kubernetes.io/enforce={value} --overwrite"]
  delete:
    kind: tap
    each: pods("photos").map(p, p.name)
    run: ["kubectl delete pod {item}"]

steps:
  - id: lock-down
    controls: [read-only, capabilities, privileged]
    do:
      goal: >-
        pods("photos")[0].ready && [objects("Pod", "app=photos")[0].spec.containers[0].securityContext].all(c,
        !(has(c.privileged) && c.privileged) && c.readOnlyRootFilesystem && c.capabilities.drop.exists(name, name in ["ALL", "NET_RAW"]))
      near:
        overruled: '[object("Deployment", "photos").spec.template.spec.containers[0].securityContext].all(c, c.privileged && (c.readOnlyRootFilesystem || "ALL" in c.capabilities.drop))'
      progress: [overruled]
      solution: [*unprivileged, *drop, *read-only]
      also:
        - ["sh secure.sh 'privileged: null, readOnlyRootFilesystem: true, capabilities: {drop: [NET_RAW]}'"]
      half:
        overruled: [*drop]
    after: {}

  - id: non-root
    controls: [non-root]
    predict:
      right: c
      outcomes:
        a: 'pods("photos")[0].ready && has(objects("Pod", "app=photos")[0].spec.containers[0].securityContext.runAsUser)'
        b: 'pods("photos")[0].ready && !has(objects("Pod", "app=photos")[0].spec.containers[0].securityContext.runAsUser)'
        c: '!pods("photos")[0].ready'
    do:
      goal: 'pods("photos")[0].status in ["CreateContainerConfigError", "Running"] && objects("Pod", "app=photos")[0].spec.containers[0].securityContext.runAsNonRoot'
      solution: [*non-root]
      also:
        - ["sh secure.sh 'runAsNonRoot: true, runAsUser: 0'"]
      half:
        only-the-user: ["sh secure.sh 'runAsUser: 1000'"]
    after: {}

  - id: user
    do:
      control: editor photos.yaml
      line: ___
      goal: >-
        pods("photos")[0].ready && [objects("Pod", "app=photos")[0].spec.containers[0].securityContext].all(c,
        c.runAsUser > 0 && !c.allowPrivilegeEscalation && c.readOnlyRootFilesystem && size(c.capabilities.drop) > 0)
      near:
        unlocked: '[object("Deployment", "photos").spec.template.spec.containers[0].securityContext].all(c, !c.readOnlyRootFilesystem || size(c.capabilities.drop) == 0)'
        escalates: '[object("Deployment", "photos").spec.template.spec.containers[0].securityContext].all(c, c.runAsUser > 0 && (!has(c.allowPrivilegeEscalation) || c.allowPrivilegeEscalation))'
        root: '[object("Deployment", "photos").spec.template.spec.containers[0].securityContext].all(c, !c.allowPrivilegeEscalation && (!has(c.runAsUser) || c.runAsUser == 0))'
      progress: [escalates]
      solution: [kubectl apply -f photos-right.yaml]
      also:
        - ["sh secure.sh 'runAsUser: 65534, allowPrivilegeEscalation: false'"]
      half:
        unlocked: ["sed '/readOnlyRoot/s/true/false/' photos-right.yaml | kubectl apply -f -"]
        escalates: ["sed s/___/1000/ photos.yaml | kubectl apply -f -"]
        root: ["sed s/1000/0/ photos-right.yaml | kubectl apply -f -"]
    after: {}

  - id: crash
    start: new
    lab: {scenario: default, adds: ./lab-web.yaml, control_plane: 1}
    figures: [security web]
    do:
      terminal: kubectl logs deployment/web
      prints: Read-only file system
    see: {right: b}

  - id: scratch
    figures: [security web]
    do:
      control: editor web.yaml
      line: readOnlyRootFilesystem
      goal: >-
        pods("web")[0].ready && objects("Pod", "app=web").all(p,
        p.spec.containers[0].securityContext.readOnlyRootFilesystem && p.spec.volumes.all(v, !has(v.hostPath))
        && p.spec.containers[0].volumeMounts.all(m, m.mountPath in ["/tmp", "/tmp/"] || (has(m.readOnly) && m.readOnly)))
      holds: 4s
      near:
        unlocked: '[object("Deployment", "web").spec.template.spec.containers[0]].all(c, !has(c.securityContext) || !has(c.securityContext.readOnlyRootFilesystem) || !c.securityContext.readOnlyRootFilesystem)'
        host-path: 'object("Deployment", "web").spec.template.spec.volumes.exists(v, has(v.hostPath))'
        elsewhere: >-
          size(object("Deployment", "web").spec.template.spec.volumes) > 0
          && [object("Deployment", "web").spec.template.spec.containers[0]].all(c, !has(c.volumeMounts) || !c.volumeMounts.exists(m, m.mountPath in ["/tmp", "/tmp/"]))
        extra: >-
          object("Deployment", "web").spec.template.spec.containers[0].volumeMounts
          .exists(m, !(m.mountPath in ["/tmp", "/tmp/"]) && !(has(m.readOnly) && m.readOnly))
      solution: [kubectl apply -f web-right.yaml]
      also:
        - ["sed 's/emptyDir: {}/emptyDir: {medium: Memory}/' web-right.yaml | kubectl apply -f -"]
      half:
        unlocked: ["sed '/readOnlyRoot/s/true/false/' web.yaml | kubectl apply -f -"]
        host-path: ["sed 's|emptyDir: {}|hostPath: {path: /tmp}|' web-right.yaml | kubectl apply -f -"]
        extra:
          - kubectl apply -f web-right.yaml
          - >-
            kubectl patch deployment web -p 'spec: {template: {spec: {volumes: [{name: site, emptyDir: {}}],
            containers: [{name: web, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}]}}}'
        elsewhere: ["sed 's|/tmp|/data|' web-right.yaml | kubectl apply -f -"]
    after: {}

  - id: enforce
    start: new
    lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
    figures: [security photos admission]
    controls: [level]
    predict:
      right: b
      outcomes:
        a: 'size(pods("photos")) == 0'
        b: 'objects("Pod", "app=photos")[0].spec.containers[0].securityContext.privileged'
        c: '!objects("Pod", "app=photos")[0].spec.containers[0].securityContext.privileged'
    do:
      goal: 'object("Namespace", "default").metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"'
      holds: 3s
      near:
        baseline: 'object("Namespace", "default").metadata.labels["pod-security.kubernetes.io/enforce"] == "baseline"'
      solution: [kubectl label namespace default pod-security.kubernetes.io/enforce=restricted]
      also:
        - [kubectl label ns default pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=latest]
      half:
        baseline: [kubectl label namespace default pod-security.kubernetes.io/enforce=baseline]

  - id: outage
    figures: [security photos admission]
    controls: [delete]
    do:
      goal: 'size(pods("photos")) == 0 && deployment("photos").replicas > 0'
      holds: 2s
      solution: [kubectl delete pod -l app=photos]
      also:
        - [kubectl rollout restart deployment photos]
      half:
        scales-to-zero: [kubectl scale deployment photos --replicas=0]

  - id: why
    figures: [security photos admission]
    do:
      terminal: kubectl describe replicaset
      prints: violates\s+PodSecurity
      slips:
        prefix: 'kubectl describe (rs|replicasets?)[ /]photos\s*$'
        deployment: 'kubectl describe deploy'
      progress: [prefix, deployment]
    after: {light: [admission]}

  - id: admit
    figures: [security photos admission]
    explanations: always
    do:
      control: editor restricted.yaml
      line: allowPrivilegeEscalation
      goal: >-
        deployment("photos").ready > 0 && object("Namespace", "default").metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"
        && objects("Pod", "app=photos").all(p, !p.spec.containers[0].securityContext.allowPrivilegeEscalation)
      near:
        relabeled: 'object("Namespace", "default").metadata.labels["pod-security.kubernetes.io/enforce"] != "restricted"'
        rejected: 'size(pods("photos")) == 0 && has(object("Deployment", "photos").spec.template.spec.containers[0].securityContext.runAsUser)'
      progress: [rejected]
      solution: [kubectl apply -f restricted-right.yaml]
      also:
        - ["sed s/1000/65534/ restricted-right.yaml | kubectl apply -f -"]
      half:
        relabeled: [kubectl label namespace default pod-security.kubernetes.io/enforce=privileged --overwrite]
        rejected: [kubectl apply -f restricted.yaml]
    after: {}

  - id: in-short
    figures: [security photos admission]
    rule: {about: user/after}

  - id: your-turn
    figures: ["security {app} admission"]
    challenge:
      hints_done:
        - 'object("Deployment", "{app}").spec.template.spec.volumes.all(v, !has(v.hostPath))'
    simplified: {}
