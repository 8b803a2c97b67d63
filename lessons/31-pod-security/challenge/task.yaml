topic: configuration
level: easy
kind: repair
minutes: 5
choices:
  app: [invoices, receipts, coupons]
  folder: [cache, scratch]
files: [app.yaml]
setup:
  - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
  - kubectl apply -f app.yaml
shows: deployment("{app}").exists
healthy: ["{app}"]
checks:
  runs:
    points: 2
    do: &replace-pods
      - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=latest --overwrite
      - kubectl delete replicaset -l app={app}
      - wait 5s
    expect: >-
      deployment("{app}").ready > 0 && deployment("{app}").image.contains("busybox")
      && pods("{app}").exists(p, p.age <= seconds() && request("http://localhost:8080/", p.name).code != 0)
    within: 20s
    holds: 3s
    near:
      root: pods("{app}").exists(p, p.status == "CreateContainerConfigError")
      host-path: object("Deployment", "{app}").spec.template.spec.volumes.exists(v, has(v.hostPath))
      rejected: size(pods("{app}")) == 0 && deployment("{app}").replicas > 0
      silent: deployment("{app}").ready > 0 && deployment("{app}").image.contains("busybox")
  writes:
    points: 2
    # A pod from before the learner's last change mustn't take the write.
    before: *replace-pods
    given: deployment("{app}").ready > 0
    do:
      - kubectl exec deployment/{app} -- touch /{folder}/test && echo yes > wrote.txt || echo no > wrote.txt
    expect: file("wrote.txt").startsWith("yes")
    within: 20s
    near:
      down: deployment("{app}").ready == 0
    untested: [down]
  guarded:
    do:
      - kubectl run intruder --image=busybox:1.36 -- sleep 60
    expect: '!object("Pod", "intruder").exists'
    within: 1s
result:
  do: [wait 20s]
  measure: deployment("{app}").ready
  better: higher
solution:
  - &volume "sed -i 's/hostPath:.*/emptyDir: {}/' app.yaml"
  - &context |
    cat >> app.yaml <<EOF
              securityContext:
                runAsNonRoot: true
                runAsUser: 1000
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                seccompProfile:
                  type: RuntimeDefault
    EOF
  - &apply kubectl apply -f app.yaml
also:
  - - *volume
    - *apply
    - >-
      kubectl patch deployment {app} -p 'spec: {template: {spec: {
      securityContext: {runAsNonRoot: true, runAsUser: 65534, seccompProfile: {type: RuntimeDefault}},
      containers: [{name: app, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}'
partial:
  relabels-the-namespace:
    earns: []
    do: [kubectl label namespace default pod-security.kubernetes.io/enforce=privileged --overwrite]
  names-no-user:
    earns: []
    says: {runs: root}
    do: [*volume, *context, sed -i /runAsUser/d app.yaml, *apply]
  an-old-pod-still-runs:
    earns: []
    says: {runs: root, writes: down}
    do:
      - kubectl label namespace default pod-security.kubernetes.io/enforce=privileged --overwrite
      - kubectl rollout restart deployment/{app}
      - kubectl rollout status deployment/{app}
      - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite
      - *volume
      - *context
      - sed -i /runAsUser/d app.yaml
      - *apply
  no-server:
    earns: [writes]
    says: {runs: silent}
    do: [*volume, *context, "sed -i 's/command:.*/command: [sleep, infinity]/' app.yaml", *apply]
  only-the-volume:
    earns: []
    says: {runs: rejected}
    do: [*volume, *apply]
